# A saturated service does not hide unanswered requests that no goal covers.
x-expect:
  - ask: cure
    verdict: met
    notes:
      - {code: unanswered}
      - {code: saturated}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {api: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {api: {does: [call: web]}}
services: {web: {threads: 60, overload: {kind: tokenBucket, rate: 15/s}, does: [logic: 5ms]}}
budgets: [{id: errors, figure: failed, max: 1%}]
