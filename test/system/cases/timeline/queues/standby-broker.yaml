# The standby of a lost broker takes over long before the fault ends.
x-expect:
  - ask: run
    search: none
    timeline: {event: failover, text: "*10 s"}

version: 1
defaults: neutral
run: {from: 2026-11-27 20:00, to: 3min}
traffic: {buy: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
name: standby-broker
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 2, threads: 25, does: [logic: 5ms, publish: mails]}}
queues: {mails: {consumers: 8, serviceTime: 20ms}}
faults: [{kind: loseBroker, queue: mails, broker: 0, at: 30s, for: 2min}]
