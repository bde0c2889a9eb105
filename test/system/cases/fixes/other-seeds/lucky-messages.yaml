# A fix that loses no message only with the run's seed says that the run was lucky.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: faults.stopConsumers.for, counts: {late: 0, missing: 0}, unsure: mail-age}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 6min, scale: 1/1}
traffic:
  signup: {background: [{from: 0s, to: 6min, rate: 10/s}]}
requests: {signup: {does: [call: app]}}
services: {app: {servers: 2, threads: 10, cores: 1, does: [logic: 10ms, write: 1, publish: mails]}}
queues: {mails: {consumers: {all: 3}, calls: ses}}
partners: {ses: {serviceTime: 200ms, limit: 14/s, whenFull: refuse}}
faults: [{kind: stopConsumers, queue: mails, at: 1min, for: 90s}]
budgets: [{id: mail-age, figure: queueAge, queue: mails, max: 60s}]
