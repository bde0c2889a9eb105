# If a full queue stops its consumers, the fix is to refuse messages.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {queues.jobs.whenFull: refuse}, meets: taken, changes: 1}

version: 1
name: stands still
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {job: {background: [{from: 0s, to: 60s, rate: 100/s}, {from: 10s, to: 13s, rate: 300/s}]}}
requests: {job: {does: [publish: jobs]}}
sets: {count: 1}
queues:
  jobs:
    {consumers: 1, partitions: 1, batch: {size: 1, wait: 0ms}, pollIdle: 1us, failure: 0%, serviceTime: 5ms, depthMax: 50, whenFull: stop}
budgets: [{id: taken, figure: availability, min: 85%}]
