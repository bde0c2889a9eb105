# A full queue is the cause, not the set that has to reject its messages.
x-expect:
  - ask: run
    search: causes
    verdict: met
    causes:
      first: {keys: queues.jobs.depthMax}
    timeline:
      has: {event: overload, text: "*jobs is full*"}
      none: {event: overload, part: set-*}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 500/s}]}, job: {background: [{from: 0s, to: 60s, rate: 500/s}]}}
requests: {page: {does: [{call: web}]}, job: {does: [{publish: jobs}]}}
services: {web: {threads: none, does: [{logic: 1ms}]}}
sets: {count: 1}
queues:
  jobs:
    consumers: 1
    partitions: 1
    batch: {size: 1, wait: 0ms}
    pollIdle: 1us
    failure: 0%
    serviceTime: {exponential: 1.8ms}
    depthMax: 5
    whenFull: refuse
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
