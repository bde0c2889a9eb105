# Slow requests that have no answer yet at the start are no outage.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline:
      none: {event: standstill}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0, timeout: {wifi: 30s, cellular: 30s}}
traffic: {build: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {build: {does: [call: git, call: runner]}}
partners: {git: {serviceTime: 1ms}, runner: {serviceTime: {constant: 9.95s}}}
faults: [{kind: grayPartner, partner: git, failures: 50%, at: 40s, for: 10s}]
