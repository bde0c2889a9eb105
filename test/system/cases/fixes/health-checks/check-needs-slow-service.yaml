# If only health checks call a slow service, the advice is health checks that do not need it.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      only: {keys: services.web.health.needs, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 20, does: [wait: 20ms], health: {every: 2s, failures: 2, needs: redis, restart: true, whenMore: askNone}}
  redis: {threads: none, does: [wait: 1ms]}
faults: [{kind: grayService, service: redis, delay: 3s, at: 10s, for: 30s}]
budgets: [{id: pages, figure: availability, min: 99%}]
