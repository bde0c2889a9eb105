# If a deployment restarted too many servers at a time, the fix is smaller batches.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {faults.restartServers.batches: 6}, changes: 1}

version: 1
name: planned work
defaults: neutral
run: {to: 80s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 80s, rate: 80/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 6, threads: 4, queue: 10, does: [wait: {exponential: 200ms}]}}
faults: [{kind: restartServers, service: web, batches: 2, at: 20s, for: 40s}]
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
