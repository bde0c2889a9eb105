# If the background load is too high, the advice is more servers, not answers that always lack a part.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      only: {keys: services.web.servers}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 120/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, queue: 10, cores: 1, does: [logic: 14ms, {part: greeting, does: [logic: 6ms]}]}}
budgets: [{id: pages, figure: availability, min: 99%}]
