# A fault without a region takes its number of servers from each region.
x-expect:
  - ask: run
    search: causes
    timeline: {event: fault, text: "*each of its regions*"}
    lines: {text: "*each of its regions*"}

version: 1
defaults: neutral
run: {from: 2026-11-27 20:00, to: 3min}
traffic: {buy: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
name: one-server-two-regions
regions: [{id: eu, name: Europe, users: 50%, campuses: [a]}, {id: us, name: America, users: 50%, campuses: [b]}]
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, cores: 2, threads: 25, does: [logic: 5ms]}}
faults: [{kind: loseServers, service: shop, servers: 1, at: 30s, for: 1min}]
