# On MySQL, 64 % of the reads from any of three copies were stale.
version: 1
name: A burst beyond the applier
defaults: neutral
run: {from: 2026-11-27 20:00, to: 30s, drain: 20s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {save: {background: [{from: 0s, to: 2s, rate: 5/s}, {from: 2s, to: 10s, rate: 50/s}, {from: 10s, to: 12s, rate: 5/s}]}}
network: {callTimeout: 30s}
requests:
  save: {does: [write: row], then: [{request: show, after: 100ms}]}
  show: {does: [{read: row, hit: 0%}]}
items: {row: {count: 100k}}
sets:
  count: 1
  storage:
    legs: {write: {lognormal: {mean: 13ms, sd: 2ms}}, ack: {lognormal: {mean: 13ms, sd: 2ms}}}
    ackTimeout: 10s
    asyncLag: 5s
budgets:
  - {id: generous, figure: staleReads, max: 80.4%}
  - {id: fresh, figure: staleReads, max: 48.2%}
