# A fix of a collapse gets as many seeds as its own, shorter runs allow.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      none: {set: {services.rules.servers: 6}, meets: up, changes: 1}
      has: {keys: services.rules.queue}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 6min, scale: 1/1}
client: {retries: 1, timeout: {wifi: 5s, cellular: 5s}}
traffic: {quote: {background: [{from: 0s, to: 6min, rate: 60/s}]}}
requests: {quote: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 200, cores: 2, does: [logic: 1ms, call: pricing], calls: {pricing: {timeout: 2s, retries: 2}}}
  pricing: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: rules], calls: {rules: {timeout: 500ms, retries: 2}}}
  rules: {servers: 2, threads: 8, cores: 1, queue: 200, does: [logic: {exponential: 22ms}]}
faults: [{kind: grayService, service: rules, slower: 3, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
