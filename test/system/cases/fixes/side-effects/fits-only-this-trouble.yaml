# A fix is marked as fitting only this trouble if it fails more requests a minute in a longer one.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.web.threads, notes: fitted}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {page: {timeout: 20s, does: [call: web]}}
services: {web: {threads: 40, queue: 1, does: [logic: 5ms, call: bank]}}
partners: {bank: {serviceTime: 20ms, timeout: none}}
faults: [{kind: grayPartner, partner: bank, delay: 4s, at: 20s, for: 15s}]
budgets: [{id: pages, figure: availability, min: 99%}]
