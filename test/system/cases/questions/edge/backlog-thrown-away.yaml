# A recovery that throws the backlog away says so.
x-expect:
  - ask: edge
    findings: {kind: recovery, text: "*messages were lost*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1, seed: "1"}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 2min, rate: 4/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {threads: 20, cores: 2, does: [logic: 30ms, publish: codes]}}
queues: {codes: {consumers: 6, calls: sms, retries: 3, retryPause: 2s}}
partners: {sms: {serviceTime: 400ms, limit: 10/s, whenFull: refuse}}
faults: [{kind: stopConsumers, queue: codes, at: 10s, for: 40s}]
budgets: [{id: soon, figure: queueAge, queue: codes, max: 60s}]
