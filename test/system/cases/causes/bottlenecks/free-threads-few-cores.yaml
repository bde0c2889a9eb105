# If threads are free, too few cores are the cause; if one shard is saturated, this shard is.
# Variant: few cores.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.web.servers, text: "*cores*"}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 120/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 1, threads: 200, cores: 2, does: [logic: 20ms]}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
