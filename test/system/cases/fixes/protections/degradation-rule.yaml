# A spike that only slows responses gets a degradation rule, although it is not written as a round.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: ladder.rungs, meets: fast}

version: 1
name: small
defaults: neutral
run: {to: 60s}
client: {retries: 0}
traffic: {page: {background: [{rate: 4/s}, {from: 20s, to: 35s, rate: 12/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {cores: 1, threads: 200, does: [logic: 20ms, {part: tips, optional: true, does: [logic: 65ms]}]}}
budgets: [{id: fast, figure: latency, step: page, quantile: 80%, max: 2s}]
