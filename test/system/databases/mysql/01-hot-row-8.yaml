# Real: 55 openings a second (46 to 63).
version: 1
kind: lab
name: One hot packet, 8 clients
run: {requests: 1000, warmup: 100, replications: 3, seed: mysql}
sources:
  - id: users
    arrivals: {closed: {clients: 8, think: {exponential: 10ms}}}
    path: [net, packet]
stations: [{id: net, servers: 2000, service: 3.1ms}]
sets:
  - id: set
    grab: {engine: db}
    database: {replicas: 3, write: 2, work: {lognormal: {mean: 10.5ms, sd: 3ms}}, legs: {write: 6.3ms}}
    packets: [{id: packet, shares: 1M}]
budgets:
  - {id: must-pass-opened, of: packet, figure: opened, min: 41}
  - {id: must-fail-opened, of: packet, figure: opened, min: 68.2}
