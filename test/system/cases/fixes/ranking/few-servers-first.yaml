# A few servers with passive health checks are advised before many that meet the goal alone.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first:
        - {set: {services.web.servers: 4}, keys: services.web.health.passive, meets: pages}
        - {set: {services.web.servers: 5..}, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 125/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 3, threads: 20, queue: 20, cores: 2, does: [logic: 40ms], health: {every: 1s}}}
faults: [{kind: loseServers, service: web, servers: 1, at: 10s}]
budgets: [{id: pages, figure: availability, min: 99.4%}]
