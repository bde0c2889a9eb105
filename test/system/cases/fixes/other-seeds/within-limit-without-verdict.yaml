# Runs of a fix that are within the limit, but have no verdict, are not said to miss the goal.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      keys: services.api.calls.psp.retries
      seeds: {orders: {met: 1.., missed: 0, undecided: 1..}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic: {order: {background: [{from: 0s, to: 4min, rate: 6/s}]}}
requests: {order: {does: [call: api]}}
services: {api: {threads: 30, does: [logic: 20ms, call: psp], calls: {psp: {timeout: 3s}}}}
partners: {psp: {serviceTime: 400ms}}
faults: [{kind: grayPartner, partner: psp, failures: 40%, at: 2min, for: 40s}]
budgets: [{id: orders, figure: availability, min: 99.5%}]
