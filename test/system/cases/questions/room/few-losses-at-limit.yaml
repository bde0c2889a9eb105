# A few losses at the limit of a queue do not keep `room` from finding that limit.
x-expect:
  - ask: room
    answer: {room: {as: {low: 0.7..0.999}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {event: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {event: {does: [publish: hooks]}}
partners: {crm: {serviceTime: 150ms}}
queues: {hooks: {consumers: {all: 6}, calls: crm, depthMax: 312, whenFull: refuse}}
faults: [{kind: grayPartner, partner: crm, slower: 6, at: 10s, for: 22s}]
budgets: [{id: accept, figure: availability, min: 99.95%}]
