# Expected: pass; none missing: 150 lost messages are found within 40 s
version: 1
name: loyalty points reconciled
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
traffic: {purchase: {background: [{from: 0s, to: 2min, rate: 50/s}]}}
requests: {purchase: {does: [call: till]}}
services:
  till: {servers: 2, threads: 50, cores: 4, does: [logic: 5ms, write: 1, publish: points]}
  loyalty: {servers: 2, threads: 50, cores: 4, does: [logic: 10ms]}
queues:
  points: {consumers: 8, calls: loyalty}
  reconciliation: {enabled: true, every: 10s, lag: 30s}
faults: [{kind: loseMessages, queue: points, share: 10%, at: 30s, for: 30s}]
budgets: [{id: right, figure: wrongRecords, of: points, max: 0}]
