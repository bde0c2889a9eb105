version: 1
name: Frozen feature
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 200, does: [wait: 5ms, {part: tips, share: 1%, does: [wait: 5ms]}]}
faults:
  - {kind: grayService, service: web, part: tips, frozen: true, at: 10s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}
