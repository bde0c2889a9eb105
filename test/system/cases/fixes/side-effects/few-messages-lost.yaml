# A fix that leaves only a few messages shows that these are lost, not late.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.out.retries, counts: {late: 0, missing: 1..}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
traffic:
  mail: {background: [{from: 0s, to: 5min, rate: 20/s}]}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
requests:
  mail: {does: [publish: out]}
queues:
  out: {consumers: {all: 6}, partitions: 6, readBy: owner, order: user, poison: 0.2%, retries: 8, retryPause: 5s, serviceTime: 100ms}
budgets:
  - {id: late, figure: lateRecords, of: out, max: 1%}
