# A run whose verdict depends on assumed retries is not told as one that misses the goal.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: faults.0.off, seeds: {up: {missed: 0, undecided: 1..}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, seed: a, scale: 1/1}
traffic: {book: {background: [{from: 0s, to: 3min, rate: 6/s}]}}
requests: {book: {does: [call: api]}}
services: {api: {servers: 2, threads: 30, does: [logic: 10ms, call: sms, call: tax]}}
partners: {sms: {serviceTime: 50ms}, tax: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: sms, failures: 100%, at: 50s, for: 60s}
  - {kind: grayPartner, partner: tax, failures: 7%, at: 2min, for: 20s}
budgets: [{id: up, figure: availability, min: 99%}]
