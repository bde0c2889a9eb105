version: 1
name: closed clients hang
defaults: neutral
run: {to: 10min}
client: {retries: 0}
traffic: {get: {closed: {clients: 5, think: 100ms}}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, does: [logic: 20ms]}}
faults: [{kind: grayService, service: api, silent: 100%, at: 1min}]
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: get, max: 100ms}
