# An outage that outlasts its fault says so, and advice says which goal it still misses.
x-expect:
  - ask: run
    verdict: missed
    outages: {isOpenEnded: true}
    causes: {keys: faults.grayService.off, facts: {kind: ended}}
    fixes: {keys: services.store.queue, misses: up}
    timeline: {event: unrecovered}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 2, timeout: {wifi: 1s, cellular: 1s}}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 80/s}]}}
requests: {get: {does: [call: store]}}
services: {store: {servers: 1, threads: 4, cores: 1, queue: 1000, does: [logic: 10ms]}}
faults: [{kind: grayService, service: store, slower: 5, at: 10s, for: 5s}]
budgets: [{id: up, figure: availability, min: 99.9%}]
