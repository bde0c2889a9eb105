# If a rate limit is too low for all requests, it is the cause, not one of several kinds of requests.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.web.overload.rate}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 75/s}]}, small: {background: [{from: 0s, to: 60s, rate: 23/s}]}}
requests: {page: {does: [call: web]}, small: {does: [call: web]}}
services: {web: {servers: 4, threads: 50, overload: {kind: tokenBucket, rate: 20/s, burst: 5}, does: [logic: 5ms]}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
