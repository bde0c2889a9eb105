# A cause is not minor if it does most of the harm with another seed.
x-expect:
  - ask: why
    verdict: missed
    causes: {keys: services.search.start.slower, notes: varies, facts: {none: {kind: role}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic: {search: {background: [{from: 0s, to: 4min, rate: 60/s}]}, login: {background: [{from: 0s, to: 4min, rate: 10/s}]}}
requests:
  search: {does: [call: gateway/search], timeout: 3s}
  login: {does: [call: gateway/login], timeout: 3s}
services:
  gateway:
    servers: 2
    threads: 50
    does: {search: [logic: 2ms, call: search], login: [logic: 2ms, call: auth]}
    calls: {search: {timeout: 1s, retries: 2}, auth: {timeout: 1s}}
  search: {servers: 4, cores: 1, threads: 20, start: {takes: 20s, slower: 4, for: 40s}, does: [logic: {exponential: 40ms}]}
  auth: {servers: 2, threads: 10, does: [logic: 30ms]}
faults: [{kind: restartServers, service: search, at: 1min}]
budgets:
  - {id: search-up, figure: availability, steps: [search], min: 99.9%}
  - {id: login-up, figure: availability, steps: [login], min: 99.9%}
