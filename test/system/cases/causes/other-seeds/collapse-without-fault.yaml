# The cause of a collapse says if the system can also collapse without it.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: faults.grayService.off, notes: chance}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 1}
traffic:
  quote: {background: [{from: 0s, to: 3min, rate: 50/s}]}
requests:
  quote: {does: [call: bff]}
services:
  bff: {servers: 2, threads: 100, cores: 2, does: [logic: 2ms, call: pricing], calls: {pricing: {timeout: 1s, retries: 2}}}
  pricing: {servers: 2, threads: 50, cores: 2, does: [logic: 3ms, call: stock], calls: {stock: {timeout: 400ms, retries: 2}}}
  stock: {servers: 2, threads: 10, cores: 1, does: [logic: {exponential: 25ms}]}
faults:
  - {name: GC pause, kind: grayService, service: stock, slower: 10, at: 40s, for: 5s}
budgets:
  - {id: up, figure: availability, min: 99%}
