# Seeds that narrowly miss a limit are counted.
# Variant: few.
x-expect:
  - ask: why
    verdict: undecided
    notes:
      has: {code: close, goals: fast}
      none: {code: chance}
    tone: warn

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {threads: 200, does: [wait: {exponential: 100ms}]}}
budgets: [{id: fast, figure: latency, step: get, clock: service, max: 490ms}]
