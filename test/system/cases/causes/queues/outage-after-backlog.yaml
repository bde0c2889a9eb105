# An outage that begins after its cause has ended says so.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: faults.stopConsumers.off, facts: {kind: ended}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {signup: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {signup: {does: [call: app]}}
services:
  app: {threads: 60, does: [call: db/read, publish: mail], calls: {db: {timeout: 150ms}}}
  worker: {threads: 80, does: [call: db/report]}
  db: {threads: 100, cores: 2, does: {read: [logic: 10ms], report: [logic: 40ms]}}
queues: {mail: {consumers: {all: 80}, calls: worker, failure: 0%}}
faults: [{kind: stopConsumers, queue: mail, at: 5s, for: 25s}]
budgets: [{id: up, figure: availability, min: 99.9%}]
