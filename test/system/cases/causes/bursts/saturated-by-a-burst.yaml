# The cause of a saturated service is its size, or a kind of request that the system does not exist for, but no
# ordinary customer.
# Variant: a burst.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      only: {keys: services.web.servers}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 80/s}, {from: 20s, to: 40s, rate: 240/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 1, threads: 1, does: [logic: 8ms]}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
