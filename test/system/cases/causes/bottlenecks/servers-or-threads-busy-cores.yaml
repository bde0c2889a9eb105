# Too few servers are the cause if their cores are busy, too few threads if these only wait.
# Variant: busy cores.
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
traffic: {page: {background: [{from: 0s, to: 60s, rate: 120/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 1, does: [logic: 20ms]}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
