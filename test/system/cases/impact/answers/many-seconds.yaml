# Slow answers are harm, even if no request fails.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    harm: {kind: slow, about: route}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {route: {background: [{from: 0s, to: 1min, rate: 15/s}]}}
requests: {route: {does: [call: geocoder]}}
partners: {geocoder: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: geocoder, delay: 4s, at: 20s, for: 20s}]
