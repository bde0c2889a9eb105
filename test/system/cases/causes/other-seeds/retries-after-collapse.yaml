# After a collapse, `why` is no surer of a cause than the run.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: services.bff.calls.pricing.retries, unsure: back}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
traffic: {quote: {background: [{from: 0s, to: 5min, rate: 40/s}]}}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 2}
requests: {quote: {does: [call: bff]}}
services:
  bff: {servers: 2, threads: 100, cores: 2, does: [logic: 3ms, call: pricing], calls: {pricing: {timeout: 1500ms, retries: 2}}}
  pricing: {servers: 2, threads: 100, cores: 2, does: [logic: 5ms, call: db], calls: {db: {timeout: 500ms, retries: 2}}}
  db: {threads: 20, cores: 2, does: [logic: {exponential: 30ms}]}
faults: [{kind: grayService, service: db, slower: 4, at: 1min, for: 20s}]
budgets: [{id: back, figure: recovery, fault: grayService, max: 30s}]
