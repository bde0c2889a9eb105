# A change by hand is the cause if it did most of the harm, and a fault only a part.
# Variant: without action.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: faults.grayPartner.off}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 150/s}]}, pay: {background: [{from: 0s, to: 60s, rate: 4/s}]}}
requests: {page: {does: [call: web/page]}, pay: {does: [call: web/pay]}}
services:
  web: {servers: 4, threads: 5, queue: 5, does: {page: [wait: 50ms], pay: [call: bank]}, calls: {bank: {timeout: 8s}}}
faults: [{kind: grayPartner, partner: bank, delay: 5s, at: 15s, for: 10s}]
partners: {bank: {serviceTime: 50ms}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
