# If a network loses a few calls, the advice is a timeout and one retry.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {services.web.calls.stock.timeout: 1s, services.web.calls.stock.retries: 1}}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 20, does: [call: stock]}, stock: {threads: 20, does: [logic: 10ms]}}
faults: [{kind: degradeCalls, from: web, to: stock, loss: 5%, at: 10s, for: 40s}]
budgets: [{id: pages, figure: availability, min: 99%}]
