# Faults behind a few lost and repeated messages are not acquitted.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.bill.unrecognised}
    cleared: []

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 0}
traffic:
  order: {background: [{from: 0s, to: 3min, rate: 10/s}]}
requests:
  order: {does: [call: api]}
services:
  api: {servers: 2, threads: 10, cores: 2, does: [logic: 10ms, publish: bill]}
queues:
  bill: {consumers: 3, calls: stripe, retries: 10, retryPause: 1s, ackLoss: 1%, unrecognised: 100%}
partners: {stripe: {serviceTime: 200ms, timeout: 2s}}
faults:
  - {kind: duplicateMessages, queue: bill, share: 10%, at: 30s, for: 20s}
  - {kind: loseMessages, queue: bill, share: 5%, at: 100s, for: 20s}
budgets:
  - {id: right, figure: wrongRecords, of: bill, max: 0}
