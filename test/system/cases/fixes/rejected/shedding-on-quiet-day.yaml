# Load shedding is not advised if it makes users retry on a day without the fault.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      has: {keys: "*"}
      none: {keys: ["*.threads", "*.queue"]}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 2, timeout: {wifi: 4s, cellular: 4s}}
traffic: {quote: {background: [{from: 0s, to: 3min, rate: 50/s}]}}
requests: {quote: {does: [call: gateway]}}
services:
  gateway: {servers: 2, threads: 200, cores: 2, does: [logic: 1ms, call: pricing], calls: {pricing: {timeout: 800ms, retries: 3}}}
  pricing: {servers: 2, threads: 8, cores: 1, queue: 200, does: [logic: {exponential: 28ms}]}
faults: [{kind: grayService, service: pricing, slower: 3, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
