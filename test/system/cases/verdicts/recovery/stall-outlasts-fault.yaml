# A stall that outlasts a short fault is no recovery, even if no request fails.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {back: missed}
    harm: {kind: answered}
    notes: {code: standstill}
    result: {goals: {id: back, value: 90000}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 16}
traffic: {quote: {background: [{from: 0s, to: 2min, rate: 60/s}]}}
requests: {quote: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 200, cores: 2, does: [logic: 2ms, call: pricing], calls: {pricing: {timeout: 800ms, retries: 2}}}
  pricing: {servers: 2, threads: 4, cores: 4, queue: 500, does: [logic: {exponential: 90ms}]}
faults: [{kind: grayService, name: pause, service: pricing, slower: 5, at: 30s, for: 10s}]
budgets: [{id: back, figure: recovery, fault: pause, max: 30s}]
