# If new servers start too late, the advice is a minimum of as many as the scaling rule ends up with.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {services.web.scaling.min: 3, services.web.servers: 3}, meets: pages}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 15s, rate: 20/s}, {from: 15s, to: 60s, rate: 90/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 1, threads: 10, queue: 20, does: [wait: 200ms], start: {takes: 30s}, scaling: {min: 1, max: 9, target: 60%, by: threads}}
budgets: [{id: pages, figure: availability, min: 99%}]
