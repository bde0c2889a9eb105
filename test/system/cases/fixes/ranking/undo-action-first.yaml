# An operator's action that caused an outage is undone first.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: actions.0.off, meets: pages, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: 5, queue: 5, does: [wait: 200ms]}}
actions: [{set: services.web.servers, to: 1, at: 20s}]
budgets: [{id: pages, figure: availability, min: 99%}]
