version: 1
name: Calls off behind cache
defaults: neutral
run: {to: 90s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 20, does: [call: db], calls: {db: {cache: {hit: 90%, entries: 100}}}}
  db: {servers: 1, threads: 100, does: [wait: 5ms]}
actions: [{set: services.db.made, to: 0%, at: 30s}]
budgets:
  - {id: up, figure: availability, when: {from: 60s, to: 90s}, min: 80%}
