# Real: 638 acknowledged writes lost (599 to 662).
version: 1
name: Replicas away for 13 s, then the primary dies
defaults: neutral
run: {from: 2026-11-27 20:00, to: 35s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 15s, rate: 50/s}]}}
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
  - {kind: crashReplica, set: set-00, replica: 0, at: 15s, for: 60s}
budgets:
  - {id: must-pass-lost, figure: count, of: staleness.lostWrites, max: 798}
  - {id: must-fail-lost, figure: count, of: staleness.lostWrites, max: 478}
