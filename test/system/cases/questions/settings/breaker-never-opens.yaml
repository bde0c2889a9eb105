# A setting with which a circuit breaker never opens says so.
x-expect:
  - ask: settings
    findings:
      - {kind: remedy, text: "*error rate*never opens*"}
      - {kind: remedy, set: "*.breaker.open=*", text: "*instead of 20 s. *"}
    fixes: {keys: services.api.calls.db.breaker.open}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1, seed: "1"}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 2min, rate: 20/s}]}}
requests: {get: {does: [call: api]}}
services:
  api: {threads: 100, does: [call: db], calls: {db: {timeout: 100ms, breaker: {failures: 10%, open: 20s}}}}
  db: {threads: 100, does: [logic: 10ms]}
faults: [{kind: grayService, service: db, slower: 100, at: 20s, for: 2s}]
budgets: [{id: up, figure: availability, min: 95%}]
