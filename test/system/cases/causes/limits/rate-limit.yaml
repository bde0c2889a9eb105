# A rate limit that rejects requests is the cause, not its idle servers.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.web.overload.rate}
    timeline: {event: overload, text: "*admission limit*"}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: 50, overload: {kind: tokenBucket, rate: 15/s, burst: 5}, does: [logic: 5ms]}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
