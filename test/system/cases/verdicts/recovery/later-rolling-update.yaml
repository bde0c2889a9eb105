# A recovery is not charged with a later rolling update whose servers start slowly.
x-expect:
  - ask: run
    search: none
    verdict: met
    goals: {back: met}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 2, threads: 5, queue: 5, start: {takes: 25s, slower: 100, for: 10s}, does: [logic: 20ms, call: tax]}}
partners: {tax: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: tax, failures: 100%, at: 10s, for: 5s}
  - {kind: restartServers, service: shop, maxSurge: 1, maxUnavailable: 0, drain: 0s, at: 90s}
budgets: [{id: back, figure: recovery, fault: grayPartner, max: 10s}]
