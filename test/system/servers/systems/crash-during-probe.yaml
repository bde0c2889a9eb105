version: 1
name: Crash during probe
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 1, threads: 100, does: [call: db], calls: {db: {timeout: 3s, pool: 100, whenFull: fail, breaker: {inARow: 3}}}}
  db: {servers: 2, threads: 100, does: [wait: 30ms], health: {answeredBy: nobody}}
faults:
  - {kind: grayService, silent: 100%, service: db, at: 10s, for: 10s}
  - {kind: loseServers, service: web, at: 20s, for: 1s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}
