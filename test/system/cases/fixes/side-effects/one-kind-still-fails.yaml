# A fix that saves all kinds of requests but one names that kind.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first:
        keys: [services.shop.calls.psp.pool, services.shop.calls.psp.whenFull]
        fewer: unanswered
        counts: {unanswered pay: 1..}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 1, timeout: {wifi: 5s, cellular: 5s}}
traffic: {browse: {background: [{from: 0s, to: 3min, rate: 30/s}]}, pay: {background: [{from: 0s, to: 3min, rate: 6/s}]}}
requests: {browse: {does: [call: shop/browse]}, pay: {does: [call: shop/pay]}}
services: {shop: {servers: 2, threads: 16, cores: 2, does: {browse: [logic: 15ms], pay: [logic: 20ms, call: psp]}}}
partners: {psp: {serviceTime: 400ms}}
faults: [{kind: grayPartner, partner: psp, delay: 10s, at: 1min, for: 1min}]
budgets: [{id: browsing, figure: availability, steps: [browse], min: 99.9%}]
