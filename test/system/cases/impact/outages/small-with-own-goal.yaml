# A small outage that misses a goal of its own has its time.
x-expect:
  - ask: run
    search: none
    verdict: missed
    outages:
      - {about: browse}
      - {from: 120..129, about: pay}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic: {browse: {background: [{from: 0s, to: 3min, rate: 50/s}]}, pay: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
client: {retries: 1}
requests: {browse: {does: [call: recs]}, pay: {does: [call: psp]}}
services: {recs: {servers: 2, cores: 2, threads: 20, does: [logic: 15ms]}}
partners: {psp: {serviceTime: 300ms}}
faults:
  - {kind: grayService, service: recs, failures: 100%, at: 40s, for: 30s}
  - {kind: grayPartner, partner: psp, failures: 50%, at: 2min, for: 40s}
budgets:
  - {id: browsing, figure: availability, steps: [browse], min: 99.5%}
  - {id: paying, figure: availability, steps: [pay], min: 99.5%}
