# Real, on a quiet machine with MySQL 5.7: 237 openings a second. The time for which a lock is held comes from the run with few clients.
version: 1
kind: lab
name: Short transactions, 512 clients
run: {requests: 4096, warmup: 2048, replications: 5, seed: mysql}
sources:
  - id: users
    arrivals: {closed: {clients: 512, think: {exponential: 10ms}}}
    path: [packet]
sets:
  - id: set
    grab: {engine: db}
    database: {work: {lognormal: {mean: 1.25ms, sd: 0.5ms}}}
    packets: [{id: packet, shares: 1M}]
budgets:
  - {id: must-pass-opened, of: packet, figure: opened, min: 178}
  - {id: must-fail-opened, of: packet, figure: opened, min: 296}
