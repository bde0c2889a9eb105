# Real, on a quiet machine with MySQL 5.7: 61 and 93 openings a second. The time for which a lock is held comes from the run with few clients.
# The budgets lie more than 25 % from the real figure, because the rounds differ that much.
version: 1
kind: lab
name: Transactions of 10 ms, 512 clients
run: {requests: 4096, warmup: 2048, replications: 5, seed: mysql}
sources:
  - id: users
    arrivals: {closed: {clients: 512, think: {exponential: 10ms}}}
    path: [packet]
sets:
  - id: set
    grab: {engine: db}
    database: {work: {lognormal: {mean: 10.5ms, sd: 2ms}}}
    packets: [{id: packet, shares: 1M}]
budgets:
  - {id: must-pass-opened, of: packet, figure: opened, min: 58}
  - {id: must-fail-opened, of: packet, figure: opened, min: 110}
