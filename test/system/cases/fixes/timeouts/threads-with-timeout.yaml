# More threads against calls without a timeout come with a timeout.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: [services.web.calls.store.timeout, services.web.threads]}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 40/s}]}, upload: {background: [{from: 0s, to: 60s, rate: 2/s}]}}
requests: {get: {does: [call: web/get]}, upload: {does: [call: web/upload]}}
services: {web: {threads: 6, cores: 2, does: {get: [logic: 10ms], upload: [call: store]}}}
partners: {store: {serviceTime: 1500ms}}
faults: [{kind: grayPartner, partner: store, silent: 100%, at: 10s, for: 10s}]
budgets: [{id: up, figure: availability, steps: [get], min: 99%}]
