# Real: 25.6 openings a second (24 to 28) with AFTER_SYNC, the default of MySQL 5.7 and 9.6.
version: 1
kind: lab
name: 32 clients, replicas 10 ms away
run: {requests: 1000, warmup: 100, replications: 3, seed: mysql}
sources:
  - id: users
    arrivals: {closed: {clients: 32, think: {exponential: 10ms}}}
    path: [net, packet]
stations: [{id: net, servers: 2000, service: 3.1ms}]
sets:
  - id: set
    grab: {engine: db}
    database: {replicas: 3, write: 2, work: {lognormal: {mean: 10.2ms, sd: 3ms}}, legs: {write: 28ms}}
    packets: [{id: packet, shares: 1M}]
budgets:
  - {id: must-pass-opened, of: packet, figure: opened, min: 19.2}
  - {id: must-fail-opened, of: packet, figure: opened, min: 32}
