version: 1
name: warning hides error
defaults: neutral
run: {to: 2min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, does: [logic: 20ms]}}
faults: [{kind: loseServers, service: api, at: 10s, for: 90s}]
budgets:
  - {id: fast, figure: latency, step: get, max: 1s}
  - {id: up, figure: availability, min: 99%, severity: warn}
