# An answer without a slow service is advised with its condition, unless the scenario says that the service is
# optional.
# Variant: declared optional.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first:
        set: {services.web.calls.ads.timeout: 1s, services.web.calls.ads.whenFailed: goOn}
        hasCondition: false

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 50, does: [read: 1, call: ads], calls: {ads: {optional: true}}}
  ads: {threads: 50, does: [wait: 10ms]}
faults: [{kind: grayService, service: ads, delay: 10s, at: 20s, for: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
