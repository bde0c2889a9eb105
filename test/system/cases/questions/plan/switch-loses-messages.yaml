# A switch that loses messages is not advised, although it empties the queue sooner.
x-expect:
  - ask: plan
    findings: {kind: messages}
    switches: {text: drain, does: harms}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 90s, rate: 20/s}]}}
requests: {order: {does: [publish: ship]}}
partners: {carrier: {serviceTime: 150ms, limit: 30/s, whenFull: refuse}}
queues: {ship: {consumers: {all: 4}, calls: carrier, retries: 0}}
faults: [{kind: stopConsumers, queue: ship, at: 10s, for: 20s}]
switches: [{name: drain, set: queues.ship.consumers, to: 40}]
budgets: [{id: fresh, figure: queueAge, queue: ship, max: 10s}]
