# A few unanswered requests do not show that a fix helps less in a longer fault.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.profile.health.passive, meets: p99, notes: {none: fitted}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic: {get: {background: [{from: 0s, to: 4min, rate: 50/s}]}}
requests: {get: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 100, does: [logic: 2ms, call: profile], calls: {profile: {timeout: 2s}}}
  profile: {servers: 4, threads: 20, does: [logic: {exponential: 40ms}]}
faults: [{kind: grayService, service: profile, servers: 1, slower: 20, at: 1min, for: 2min}]
budgets: [{id: p99, figure: latency, step: get, quantile: 99%, max: 500ms}]
