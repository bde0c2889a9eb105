# A fix that other seeds refute is named among the changes that were tried.
x-seeds: 20
x-expect:
  - ask: cure
    verdict: missed
    answer: {search: {tried: {set: services.rules.servers=6, drawback: {kind: failsWithOtherSeeds}}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 6min}
client: {retries: 1, timeout: {wifi: 5s, cellular: 5s}}
traffic: {quote: {background: [{from: 0s, to: 6min, rate: 60/s}]}}
requests: {quote: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 200, cores: 2, does: [logic: 1ms, call: pricing], calls: {pricing: {timeout: 2s, retries: 2}}}
  pricing: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: rules], calls: {rules: {timeout: 500ms, retries: 2}}}
  rules: {servers: 2, threads: 8, cores: 1, queue: 200, does: [logic: {exponential: 22ms}]}
faults: [{kind: grayService, service: rules, slower: 3, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
