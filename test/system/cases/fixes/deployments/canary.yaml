# A change that slowed all servers down is tried on one server first.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {faults.grayService.servers: 1}, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 10, threads: 4, queue: 5, does: [wait: 200ms]}}
faults:
  - {kind: restartServers, name: version 2, service: web, batches: 10, at: 10s, for: 10s}
  - {kind: grayService, service: web, slower: 10, at: 10s}
budgets: [{id: pages, figure: availability, min: 99%}]
