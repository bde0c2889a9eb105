# An action with an end does not make the current load too high.
x-expect:
  - ask: edge
    findings:
      has: {kind: recovery, text: The system recovers*}
      none: {kind: overload}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, cores: 1, threads: 10, queue: 2000, does: [logic: 160ms, call: pay]}}
partners: {pay: {serviceTime: 100ms}}
budgets: [{id: up, figure: availability, min: 95%}]
actions: [{set: services.web.servers, to: 1, at: 10s, for: 70s}]
faults: [{kind: grayPartner, partner: pay, delay: 1s, at: 20s, for: 5s}]
