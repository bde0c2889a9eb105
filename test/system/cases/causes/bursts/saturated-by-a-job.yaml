# The cause of a saturated service is its size, or a kind of request that the system does not exist for, but no
# ordinary customer.
# Variant: a job.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: traffic.job.background.0.rate}
    timeline: {event: rush}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 80/s}]}, job: {background: [{from: 20s, to: 60s, rate: 4/s}]}}
requests: {page: {does: [call: web/page]}, job: {core: false, does: [call: web/job]}}
services: {web: {servers: 2, threads: 1, does: {page: [logic: 10ms], job: [logic: 500ms]}}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
