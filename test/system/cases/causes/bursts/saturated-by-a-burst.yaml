# The cause of a saturated service is a burst, or a kind of request that the system does not exist for, but no
# ordinary customer.
# Variant: a burst.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: traffic.page.background.1.rate}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 80/s}, {from: 20s, to: 40s, rate: 240/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 1, threads: 1, does: [logic: 8ms]}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
