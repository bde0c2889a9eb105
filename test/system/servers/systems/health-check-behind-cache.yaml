version: 1
name: Health check behind cache
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, does: [call: db], calls: {db: {cache: {hit: 95%, entries: 100}}}, health: {every: 2s, needs: db, whenMore: askNone}}
  db: {servers: 2, threads: 100, does: [wait: 1ms]}
faults: [{kind: loseServers, service: db, at: 20s}]
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 80%}
