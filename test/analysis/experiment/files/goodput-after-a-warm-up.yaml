# Expected: pass. All 20 requests a second are answered, and `when` only skips the first 10 s.
version: 1
name: goodput after a warm up
defaults: neutral
run: {from: 2027-03-01 10:00, to: 2min}

client: {retries: 0}
traffic: {page: {background: [{rate: 20/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, cores: 2, does: [logic: 10ms]}
budgets:
  - {id: throughput, figure: goodput, when: {from: 10s}, min: 15/s}
