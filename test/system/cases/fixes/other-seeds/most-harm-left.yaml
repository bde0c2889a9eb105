# A change that leaves most of the harm meets no goal.
x-expect:
  - ask: run
    verdict: noGoals
    fixes:
      first: {keys: queues.thumbs.consumers, meets: []}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic:
  upload:
    background: [{from: 0s, to: 4min, rate: 5/s}]
    rounds:
      - name: rush
        at: 1min
        frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 15/s}, {after: 60s, rate: 15/s}, {after: 65s, rate: 0/s}]
requests: {upload: {does: [{logic: 20ms}, {publish: thumbs}]}}
queues: {thumbs: {consumers: 4, serviceTime: 500ms, depthMax: 300, whenFull: dropOldest}}
faults: [{kind: stopConsumers, queue: thumbs, at: 1min, for: 15s}]
