# Real: 3 % (MySQL 5.7), 13 % (MySQL 9.6), 6 % (MariaDB) of the reads from any of three copies are stale.
version: 1
name: A read right after the write, replicas nearby
defaults: neutral
run: {from: 2026-11-27 20:00, to: 10s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 10s, rate: 50/s}]}}
network: {callTimeout: 30s}
requests:
  save: {does: [write: row, {read: row, hit: 0%}]}
items: {row: {count: 100k}}
sets:
  count: 1
  storage:
    legs: {write: {lognormal: {mean: 3ms, sd: 2ms}}, ack: {lognormal: {mean: 3ms, sd: 2ms}}}
    ackTimeout: 10s
budgets:
  - {id: must-pass-stale, figure: staleReads, max: 17%}
  - {id: must-fail-stale, figure: staleReads, max: 1%}
