# The fix of a small system is tried with twenty seeds, even if its first runs raise no doubt.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.hooks.replayAfter, unsure: delivered}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {retries: 0}
traffic: {event: {background: [{from: 0s, to: 4min, rate: 15/s}]}}
requests: {event: {does: [call: api]}}
services: {api: {servers: 2, cores: 1, threads: 10, does: [logic: 5ms, publish: hooks]}}
partners: {customer: {serviceTime: 200ms, timeout: 3s}}
queues: {hooks: {consumers: 6, calls: customer, retries: 3, retryPause: 2s}}
faults: [{kind: grayPartner, partner: customer, failures: 100%, at: 1min, for: 40s}]
budgets: [{id: delivered, figure: queueAge, queue: hooks, max: 60s}]
