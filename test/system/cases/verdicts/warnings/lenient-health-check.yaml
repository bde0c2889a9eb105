# Met goals say that health checks went on without the part that they need.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: model, text: "*health checks*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {get: {does: [call: app]}}
services:
  app: {threads: 20, health: {needs: redis, restart: true}, does: [call: redis], calls: {redis: {timeout: 200ms, whenFailed: goOn}}}
  redis: {threads: 4, does: [logic: 1ms]}
faults: [{kind: grayService, service: redis, failures: 100%, at: 5s, for: 40s}]
budgets: [{id: up, figure: availability, min: 95%}]
