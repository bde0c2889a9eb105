# A switch that was thrown is a cause under its name.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: switches.0.at}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {get: {does: [call: api]}}
partners: {api: {serviceTime: 10ms}}
switches: [{name: close, set: requests.get.admit, to: 0%, at: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
