# A fix of a busy service is not said to meet a goal that several seeds miss narrowly.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: faults.restartServers.maxSurge, unsure: snappy}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
client: {retries: 0}
traffic: {contact: {background: [{from: 0s, to: 4min, rate: 70/s}]}}
requests: {contact: {does: [call: crm]}}
services:
  crm: {servers: 4, threads: 20, cores: 1, does: [logic: {exponential: 40ms}], start: {takes: 20s, slower: 3, for: 30s}}
faults: [{kind: restartServers, service: crm, maxSurge: 0, maxUnavailable: 2, at: 1min}]
budgets: [{id: snappy, figure: latency, step: contact, quantile: p95, max: 800ms}]
