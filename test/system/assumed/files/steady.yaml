# The tests add what saturates this system.
version: 1
name: A service with headroom
defaults: neutral
run: {to: 2min}
client: {retries: 0}
traffic:
  page: {background: [{rate: 32/s}]}
requests:
  page: {does: [call: web]}
services:
  web: {servers: 4, cores: 1, threads: 100, health: {every: 1s, failures: 1}, does: [logic: 60ms]}
budgets:
  - {id: fast, figure: latency, step: page, quantile: 95%, max: 5s}
