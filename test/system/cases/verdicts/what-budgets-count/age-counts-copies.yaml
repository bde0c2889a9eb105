# A goal on the age of messages that is missed without a late message says that it counts copies.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {soon: missed}
    notes: {code: counting, goals: soon}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {retries: 0}
traffic: {upload: {background: [{from: 0s, to: 4min, rate: 4/s}]}}
requests: {upload: {does: [call: api]}}
services:
  api: {servers: 2, threads: 20, cores: 2, does: [logic: 20ms, publish: jobs]}
  ffmpeg: {servers: 8, threads: 6, cores: 4, does: [logic: {lognormal: {median: 2500ms, p99: 8s}}]}
queues: {jobs: {consumers: {all: 40}, calls: ffmpeg, visibilityTimeout: 10s, ackLoss: 2%, failure: 0%, retryPause: 40s}}
faults: [{kind: grayService, service: ffmpeg, slower: 3, at: 50s, for: 40s}]
budgets: [{id: soon, figure: queueAge, queue: jobs, max: 30s}]
