# Real: mean 2.6 s, p99 10 s; nothing fails.
version: 1
name: Both replicas stopped for 14 s
defaults: neutral
run: {from: 2026-11-27 20:00, to: 20s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 20s, rate: 30/s}]}}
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
  - {kind: crashReplica, set: set-00, replica: 1, at: 2s, for: 14s}
  - {kind: crashReplica, set: set-00, replica: 2, at: 2s, for: 14s}
budgets:
  - {id: must-pass-mean, figure: meanLatency, step: save, clock: service, max: 3270ms}
  - {id: must-fail-mean, figure: meanLatency, step: save, clock: service, max: 1960ms}
