# A scale-down soon after a harmless fault has its own saturation, and each of the two is a cause once.
x-expect:
  - ask: run
    search: none
    verdict: missed
    timeline: {event: overload, at: 99..101}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 0}
traffic: {api: {background: [{from: 0s, to: 3min, rate: 80/s}]}, export: {closed: {clients: 4, think: 1s}}}
requests: {api: {does: [call: app/api]}, export: {does: [call: app/export], core: false, timeout: 60s}}
services: {app: {servers: 4, threads: 10, cores: 1, does: {api: [logic: 25ms], export: [logic: 400ms]}}}
faults: [{kind: grayService, service: app, servers: 1, failures: 10%, at: 30s, for: 30s}]
actions: [{set: services.app.servers, to: 2, at: 100s, for: 40s}]
budgets:
  - {id: up, figure: availability, min: 99.9%}
  - {id: fast, figure: latency, step: api, quantile: 95%, max: 500ms}
