# An operator's change that makes a fault far worse is a cause, and says what it changed.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: actions.0.off}
    timeline:
      - {event: operator, at: 19..21}
      - {event: health}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {order: {does: [call: edge]}}
services:
  edge: {threads: none, does: [call: orders], calls: {orders: {timeout: 1s}}}
  orders: {servers: 5, threads: 20, cores: 1, health: {every: 2s}, does: [logic: {exponential: 50ms}]}
faults: [{kind: grayService, service: orders, servers: 1, failures: 100%, at: 22s, for: 33s}]
actions: [{name: cost cut, set: services.orders.servers, to: 3, at: 20s}]
budgets: [{id: up, figure: availability, min: 99%}]
