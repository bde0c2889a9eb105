version: 1
name: Hedge with server pools
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 1, threads: 200, does: [call: db], calls: {db: {timeout: 500ms, hedge: 50ms, pool: 100, whenFull: fail, poolTo: server}}}
  db: {servers: 2, threads: 100, choose: random, does: [wait: 5ms], health: {answeredBy: nobody}}
faults: [{kind: grayService, service: db, servers: 1, silent: 100%, at: 20s}]
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 95%}
