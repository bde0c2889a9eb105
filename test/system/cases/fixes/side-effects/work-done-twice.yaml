# Two fixes are combined although one has a condition, and a shorter timeout warns of work done twice.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first:
        keys: [partners.standby.limit, services.api.calls.cards.timeout]
        hasCondition: true
        meets: [paid, fast]
        notes: side-effect

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {pay: {does: [call: api]}}
services:
  api:
    threads: 200
    does: [call: tax, call: cards]
    calls: {tax: {whenFailed: goOn}, cards: {timeout: 3s, whenFailed: {call: standby}}}
partners:
  tax: {serviceTime: 10ms}
  cards: {serviceTime: {lognormal: {median: 500ms, p99: 2s}}}
  standby: {serviceTime: 700ms, limit: 12/s, whenFull: refuse}
faults:
  - {kind: grayPartner, partner: tax, failures: 100%, at: 5s, for: 5s}
  - {kind: grayPartner, partner: cards, silent: 100%, at: 30s, for: 20s}
budgets:
  - {id: paid, figure: availability, min: 98%}
  - {id: fast, figure: latency, step: pay, quantile: 90%, max: 3s}
