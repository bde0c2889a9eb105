# A count that only a lucky seed has comes with that of a typical run.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: services.orders.servers, counts: {unanswered: 0}, notes: lucky}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 1, timeout: {wifi: 10s, cellular: 10s}}
traffic: {api: {background: [{from: 0s, to: 3min, rate: 60/s}]}}
requests: {api: {does: [call: edge]}}
services:
  edge: {servers: 2, cores: 2, threads: 300, does: [logic: 2ms, call: orders], calls: {orders: {timeout: 1s, retries: 3}}}
  orders: {servers: 2, cores: 2, threads: 8, queue: 44, does: [logic: {exponential: 45ms}]}
faults: [{kind: grayService, service: orders, slower: 4, at: 1min, for: 15s}]
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: back, figure: recovery, fault: grayService, max: 30s}
