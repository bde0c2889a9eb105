# More servers of a slowed service are advised if nothing else meets the goal.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.index.servers, meets: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {get: {does: [call: index]}}
services: {index: {servers: 3, threads: 10, cores: 1, does: [logic: 20ms]}}
faults: [{kind: grayService, service: index, slower: 2, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99.9%}]
