# If a spike only reveals that a component is too small, that component is the cause.
# Variant: a step.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      only: {kind: tooSmall, keys: services.web.*, meets: fast}

version: 1
name: T
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:02"}
traffic:
  page: {background: [{rate: 5/s}, {from: 40s, to: 60s, rate: 9/s}]}
requests:
  page: {does: [call: web]}
services:
  web: {cores: 1, threads: 200, does: [logic: 20ms, {part: suggestions, optional: true, does: [logic: 65ms]}]}
budgets:
  - {id: fast, figure: latency, step: page, quantile: 90%, max: 1s}
