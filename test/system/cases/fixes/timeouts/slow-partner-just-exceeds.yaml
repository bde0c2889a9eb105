# A timeout that a slow partner just exceeds is raised, provided that the partner gets no slower.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {services.shop.calls.tax.timeout: 3.9s}, hasCondition: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 5/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {threads: 100, does: [call: tax], calls: {tax: {timeout: 2s, optional: false}}}}
partners: {tax: {serviceTime: 100ms}}
faults: [{kind: grayPartner, partner: tax, slower: 30, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
