version: 1
name: Payment API
defaults: neutral
run: {from: 2026-11-27 12:00, to: 5min}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic:
  pay: {background: [{rate: 20/s}]}
requests:
  pay: {does: [call: api/pay]}
services:
  api:
    servers: 4
    threads: 50
    does:
      pay: [logic: 10ms, call: bank, call: ledger/record]
    calls:
      bank:
        timeout: 2s
        retries: 3
        backoff: {initial: 100ms, multiplier: 2, max: 2s, jitter: true}
        circuitBreaker: {errorThreshold: 50%, window: 10s, openFor: 30s}
databases:
  ledger:
    primary: a
    writes: {record: [wait: 5ms]}
partners:
  bank:
    serviceTime: {lognormal: {median: 200ms, p99: 800ms}}
    rateLimit: 30/s
faults:
  - {kind: errors, partner: bank, rate: 80%, at: "12:01", for: 2min}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: errors, figure: errorRate, step: pay, max: 1%}
