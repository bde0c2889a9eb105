version: 1
name: Freeze during delay
defaults: neutral
run: {to: 30s}
client: {retries: 0}
requests: {get: {does: [call: web]}}
traffic: {get: {background: [{from: 10s, to: 14s, rate: 50/s}]}}
services: {web: {servers: 1, threads: 500, does: [wait: 5ms]}}
faults:
  - {kind: grayService, service: web, delay: 6s, at: 0s}
  - {kind: grayService, service: web, frozen: true, at: 15s}
budgets:
  - {id: up, figure: availability, when: {from: 0s, to: 30s}, min: 95%}
