# A CPU limit that throttles servers is the cause of slow answers, even if the servers are hardly busy.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {set: {services.web.cores: "null"}}
    timeline: {event: throttling}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 3/s}]}}
requests: {page: {does: [{call: web}]}}
services: {web: {servers: 1, threads: 50, cores: 200m, does: [{logic: 30ms}]}}
budgets:
  - {id: answered, figure: availability, steps: [page], min: 99%}
  - {id: quick, figure: latency, step: page, clock: service, quantile: 90%, max: 50ms}
