# Nothing takes over from the only broker.
x-expect:
  - ask: run
    search: none
    timeline: {none: {event: failover}}

version: 1
defaults: neutral
run: {from: 2026-11-27 20:00, to: 3min}
traffic: {buy: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
name: only-broker
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 2, threads: 25, does: [logic: 5ms, publish: mails]}}
queues: {mails: {consumers: 8, serviceTime: 20ms, brokers: {count: 1}}}
faults: [{kind: loseBroker, queue: mails, broker: 0, at: 30s, for: 2min}]
