version: 1
name: Hedged probe
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 100, does: [call: db], calls: {db: {timeout: 1s, hedge: 20ms, breaker: {probes: 10}}}}
  db: {servers: 2, threads: 100, does: [wait: 30ms], health: {answeredBy: nobody}}
faults:
  - {kind: grayService, failures: 100%, service: db, at: 10s, for: 10s}
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}
