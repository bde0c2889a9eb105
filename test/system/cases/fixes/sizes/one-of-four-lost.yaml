# If one of four servers is lost, the advice is a fifth server.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {services.web.servers: 5}, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 360/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: 20, queue: 50, cores: 1, does: [logic: 10ms], health: {every: 1s}}}
faults: [{kind: loseServers, service: web, servers: 1, at: 15s, for: 30s}]
budgets: [{id: pages, figure: availability, min: 98%}]
