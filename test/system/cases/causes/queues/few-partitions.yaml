# Consumers without a partition make the partitions the cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: queues.work.partitions, text: "*partitions*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1}
traffic:
  job: {background: [{from: 0s, to: 2min, rate: 20/s}]}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
requests:
  job: {does: [publish: work]}
queues:
  work: {consumers: {all: 12}, partitions: 3, calls: ocr}
partners:
  ocr: {serviceTime: 200ms, connections: 20}
budgets:
  - {id: soon, figure: queueAge, queue: work, max: 20s}
