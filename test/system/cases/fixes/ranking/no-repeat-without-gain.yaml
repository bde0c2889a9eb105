# A fix is not told again with a further change that gains nothing.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      has:
        - {keys: services.web.calls.insurer.timeout, changes: 1}
        - {keys: [services.web.calls.insurer.timeout, services.web.calls.insurer.retries], changes: 2}
      none: {keys: services.web.calls.insurer.timeout, changes: 3..}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic:
  look: {background: [{from: 0s, to: 4min, rate: 25/s}]}
  refill: {background: [{from: 0s, to: 4min, rate: 4/s}]}
requests: {look: {does: [call: web/look]}, refill: {does: [call: web/refill]}}
services:
  web: {servers: 2, threads: 12, cores: 2, does: {look: [logic: 8ms], refill: [logic: 10ms, call: insurer, write: 1]}}
partners: {insurer: {serviceTime: {lognormal: {median: 400ms, p99: 2s}}}}
faults: [{kind: grayPartner, partner: insurer, silent: 60%, at: 1min, for: 70s}]
budgets: [{id: looks, figure: availability, steps: [look], min: 99.5%}, {id: refills, figure: availability, steps: [refill], min: 95%}]
