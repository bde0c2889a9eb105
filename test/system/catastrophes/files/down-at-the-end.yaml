version: 1
name: down at the end
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, does: [logic: 20ms]}}
faults: [{kind: loseServers, service: api, at: 170s}]
budgets:
  - {id: rate, figure: goodput, min: 8/s}
  - {id: fast, figure: latency, step: get, quantile: 90%, max: 1s}
