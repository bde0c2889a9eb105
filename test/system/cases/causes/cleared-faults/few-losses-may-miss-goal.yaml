# A fault is not cleared while the few requests that it loses may miss a goal.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    cleared: []

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  view: {background: [{from: 0s, to: 60s, rate: 40/s}, {from: 20s, to: 40s, rate: 100/s}]}
  buy: {background: [{from: 0s, to: 60s, rate: 10/s}]}
requests: {view: {does: [{call: api}]}, buy: {does: [{call: api}, {call: bank}]}}
services: {api: {threads: 100, overload: {kind: tokenBucket, rate: 70/s, burst: 60}, does: [{logic: 2ms}]}}
partners: {bank: {serviceTime: 50ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 50s, for: 2s}]
budgets:
  - {id: buy, figure: availability, steps: [buy], min: 98%}
  - {id: view, figure: availability, steps: [view], min: 99%}
