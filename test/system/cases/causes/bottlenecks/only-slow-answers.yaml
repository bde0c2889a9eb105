# If answers are only late, the cause is the part at which requests had to wait.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.web.servers}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 92/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 1, threads: 500, cores: 2, does: [logic: {exponential: 20ms}]}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}, {id: fast, figure: latency, step: page, max: 450ms}]
