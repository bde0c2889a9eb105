# The cause of a collapse says that retries bring the system down without it, too.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: faults.grayService.off, notes: chance}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {quote: {background: [{from: 0s, to: 3min, rate: 15/s}]}}
requests: {quote: {does: [call: gateway]}}
services:
  gateway: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: pricing], calls: {pricing: {timeout: 2s, retries: 2}}}
  pricing: {servers: 2, threads: 50, cores: 2, does: [logic: 20ms, call: rules], calls: {rules: {timeout: 600ms, retries: 2}}}
  rules: {servers: 2, threads: 4, cores: 1, does: [logic: {exponential: 70ms}]}
faults: [{kind: grayService, service: rules, slower: 3, at: 1min, for: 15s}]
