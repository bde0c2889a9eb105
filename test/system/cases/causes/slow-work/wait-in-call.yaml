# Slow requests are not explained by the fact that there are any.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.web.does.pay.0.wait}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}, pay: {background: [{from: 0s, to: 60s, rate: 5/s}]}}
requests: {page: {does: [{call: web/page}]}, pay: {does: [{call: web/pay}]}}
services: {web: {threads: 50, does: {page: [{wait: 5ms}], pay: [{wait: 120ms}]}}}
budgets:
  - {id: answered, figure: availability, steps: [page], min: 99%}
  - {id: quick, figure: latency, step: pay, clock: service, quantile: 95%, max: 100ms}
