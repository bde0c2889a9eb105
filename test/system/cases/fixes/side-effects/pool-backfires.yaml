# A larger pool that does harm in a worse fault is not said to help less.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: services.web.calls.fraud.pool, notes: {has: backfires, none: fitted}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
client: {retries: 1, timeout: {wifi: 10s, cellular: 10s}}
traffic: {browse: {background: [{from: 0s, to: 4min, rate: 50/s}]}, pay: {background: [{from: 0s, to: 4min, rate: 10/s}]}}
requests: {browse: {does: [call: web/browse]}, pay: {does: [call: web/pay]}}
services:
  web:
    servers: 3
    cores: 2
    threads: 20
    does: {browse: [logic: 15ms], pay: [logic: 20ms, call: fraud]}
    calls: {fraud: {timeout: 9s, pool: 10, whenFull: fail}}
partners: {fraud: {serviceTime: {exponential: 250ms}}}
faults: [{kind: grayPartner, partner: fraud, delay: 7s, at: 1min, for: 90s}]
budgets:
  - {id: browsing, figure: availability, steps: [browse], min: 99.5%}
  - {id: paying, figure: availability, steps: [pay], min: 99%}
