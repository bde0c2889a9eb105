version: 1
name: Update after crash
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 3, threads: 20, does: [wait: 50ms], start: {takes: 20s}, health: {every: 1s}}
faults:
  - {kind: loseIdc, idc: main-2, at: 5s}
  - {kind: loseIdc, idc: main-3, at: 5s}
  - {kind: restartServers, service: web, maxSurge: 1, maxUnavailable: 1, at: 30s}
budgets:
  - {id: up, figure: availability, when: {from: 30s, to: 50s}, min: 95%}
