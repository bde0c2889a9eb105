# A full queue that refuses requests is a cause, too.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: queues.hooks.depthMax}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {event: {background: [{from: 0s, to: 1min, rate: 20/s}]}}
requests: {event: {does: [publish: hooks]}}
partners: {crm: {serviceTime: 200ms}}
queues: {hooks: {consumers: 12, calls: crm, depthMax: 100, whenFull: refuse, allowedLag: 1min}}
faults: [{kind: grayPartner, partner: crm, delay: 2s, at: 10s, for: 25s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
