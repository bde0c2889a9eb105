# A backlog that drains slowly and unevenly does not count as growing.
x-expect:
  - ask: run
    search: none
    verdict: met
    goals: {thumbs: met}

version: 1
name: longer
defaults: neutral
run: {from: 2026-11-27 08:00, to: "08:04", seed: 1/2}
client: {retries: 0}
traffic:
  upload:
    background: [{from: "08:00", to: "08:04", rate: 10/s}]
    rounds: [{name: import, at: "08:01", frames: [{after: 0s, rate: 20/s}, {after: 40s, rate: 20/s}]}]
requests: {upload: {does: [{call: api}]}}
services: {api: {servers: 2, threads: 20, cores: 2, does: [{logic: 20ms}, {publish: thumbs}]}}
queues: {thumbs: {consumers: {all: 4}, serviceTime: {exponential: 360ms}}}
budgets: [{id: thumbs, figure: queueAge, queue: thumbs, max: 2min}]
