# A goal that is missed without the fault, too, needs no standby.
x-expect:
  - ask: run
    verdict: missed
    lines:
      none: {kind: standby}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 50, does: [call: bank]}}
partners: {bank: {serviceTime: 200ms}}
faults: [{kind: grayPartner, partner: bank, delay: 1s, at: 20s, for: 2s}]
budgets:
  - {id: pages, figure: availability, min: 90%}
  - {id: quick, figure: latency, step: page, clock: service, quantile: 95%, max: 100ms}
