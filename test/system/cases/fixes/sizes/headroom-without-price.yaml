# A size without a price is advised with headroom for other seeds.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.web.threads, notes: untuned}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 20, queue: 5, cores: 2, does: [call: bank]}}
partners: {bank: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: bank, delay: 1s, at: 20s, for: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
