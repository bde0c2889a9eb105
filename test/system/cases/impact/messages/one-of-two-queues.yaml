# A change that helps one of two queues is told by the messages of that queue.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: faults.1.off, counts: {lateOrMissing index: 0}}
    fixes: {keys: [queues.push.depthMax, faults.1.for], counts: {lateOrMissing push: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {post: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {post: {does: [publish: push, publish: index]}}
queues:
  push: {consumers: {all: 3}, serviceTime: 20ms, depthMax: 100, whenFull: dropOldest}
  index: {consumers: {all: 2}, serviceTime: 20ms}
faults:
  - {kind: stopConsumers, queue: push, at: 5s, for: 15s}
  - {kind: stopConsumers, queue: index, at: 25s, for: 20s}
budgets:
  - {id: push, figure: queueAge, queue: push, max: 30s}
  - {id: index, figure: queueAge, queue: index, max: 5s}
