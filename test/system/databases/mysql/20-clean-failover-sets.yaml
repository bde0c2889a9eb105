# Real: no acknowledged write lost, in six rounds.
version: 1
name: The primary dies
defaults: neutral
run: {from: 2026-11-27 20:00, to: 10s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 2s, rate: 50/s}]}}
network: {callTimeout: 30s}
requests:
  save: {does: [write: row]}
items: {row: {count: 100k}}
sets:
  count: 1
  storage:
    legs: {write: {lognormal: {mean: 13ms, sd: 2ms}}, ack: {lognormal: {mean: 13ms, sd: 2ms}}}
    ackTimeout: 10s
faults:
  - {kind: crashReplica, set: set-00, replica: 0, at: 2s, for: 60s}
budgets:
  - {id: must-pass-lost, figure: count, of: staleness.lostWrites, max: 0}
