# A slowed service gets more cores if more servers are not enough.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: services.stock.cores, meets: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 1, timeout: {wifi: 5s, cellular: 5s}}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {get: {does: [call: api]}}
services:
  api: {servers: 3, threads: 100, cores: 2, does: [logic: 3ms, call: stock], calls: {stock: {timeout: 500ms, retries: 3}}}
  stock: {servers: 2, threads: 8, cores: 1, queue: 200, does: [logic: {exponential: 30ms}]}
faults: [{kind: grayService, service: stock, slower: 4, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
