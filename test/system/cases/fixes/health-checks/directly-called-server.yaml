# A single server that answers errors is taken out of service, also where requests call it directly.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: services.api.health.passive, meets: pages, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: api]}}
services: {api: {servers: 4, threads: 20, choose: twoChoices, does: [wait: 50ms]}}
faults: [{kind: grayService, service: api, servers: 1, failures: 100%, at: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
