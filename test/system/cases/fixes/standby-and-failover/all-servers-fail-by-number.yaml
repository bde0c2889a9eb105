# If all servers of a service fail, the advice is a standby, not more servers.
# Variant: by number.
x-expect:
  - ask: run
    verdict: missed
    lines: {kind: standby, about: web}
    fixes: []

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, does: [wait: 20ms]}}
faults: [{kind: loseServers, service: web, servers: 2, at: 20s, for: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
