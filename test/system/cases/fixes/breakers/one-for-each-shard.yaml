# A breaker that stops the calls to all shards for one of them is split.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: services.chat.calls.store.breaker.per, meets: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {inbox: {background: [{from: 0s, to: 3min, rate: 30/s}]}}
requests: {inbox: {does: [call: chat]}}
services:
  chat: {threads: 40, does: [call: store], calls: {store: {timeout: 500ms, breaker: {per: service, failures: 20%, open: 30s}}}}
  store: {shards: 4, threads: 20, does: [wait: 10ms]}
faults: [{kind: loseServers, service: store, shards: 1, at: 1min, for: 30s}]
budgets: [{id: up, figure: availability, min: 93%}]
