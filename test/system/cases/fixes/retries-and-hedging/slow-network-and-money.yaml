# A timeout for retries stays well above the delay of the bad network, and names the risk for money.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first:
        set: {services.api.calls.ledger.timeout: 200..990}
        keys: services.api.calls.ledger.retries
        hasCondition: true

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {pay: {background: [{from: 0s, to: 3min, rate: 30/s}]}}
requests: {pay: {does: [call: api]}}
services:
  api: {servers: 2, threads: 30, does: [logic: 5ms, call: ledger], calls: {ledger: {timeout: 5s}}}
  ledger: {servers: 2, threads: 20, does: [logic: 15ms]}
faults: [{kind: degradeCalls, from: api, to: ledger, loss: 10%, delay: 100ms, at: 1min, for: 90s}]
budgets: [{id: fast, figure: latency, step: pay, quantile: 99%, max: 1s}]
