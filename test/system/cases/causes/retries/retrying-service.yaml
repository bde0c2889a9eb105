# If retries keep a service down, the run names the service that retries.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: faults.grayService.off}
    timeline: {event: retries, text: web*}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: none, does: [call: db], calls: {db: {timeout: 500ms, retries: 3}}}
  db: {servers: 1, threads: 4, queue: 1000, does: [logic: 50ms]}
faults: [{kind: grayService, service: db, frozen: true, at: 10s, for: 4s}]
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
