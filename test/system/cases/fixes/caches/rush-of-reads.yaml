# In a rush, a cache before a service that only reads is advised if enough calls ask for popular answers.
# Variant: of reads.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.web.calls.catalogue.cache, hasCondition: true}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  page:
    background: [{from: 0s, to: 60s, rate: 10/s}]
    rounds: [{name: spot, at: 10s, frames: [{after: 0s, rate: 90/s}, {after: 40s, rate: 90/s}]}]
requests: {page: {does: [call: web]}}
services:
  web: {threads: 500, does: [call: catalogue]}
  catalogue: {threads: 2, queue: 10, cores: 1, does: [logic: 15ms]}
budgets: [{id: pages, figure: availability, min: 99%}]
