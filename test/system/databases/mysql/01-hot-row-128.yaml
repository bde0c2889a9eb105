# Real: 48 openings a second (37 to 55).
version: 1
kind: lab
name: One hot packet, 128 clients
run: {requests: 1000, warmup: 256, replications: 3, seed: mysql}
sources:
  - id: users
    arrivals: {closed: {clients: 128, think: {exponential: 10ms}}}
    path: [net, packet]
stations: [{id: net, servers: 2000, service: 3.1ms}]
sets:
  - id: set
    grab: {engine: db}
    database: {replicas: 3, write: 2, work: {lognormal: {mean: 10.5ms, sd: 3ms}}, legs: {write: 6.3ms}}
    packets: [{id: packet, shares: 1M}]
budgets:
  - {id: must-pass-opened, of: packet, figure: opened, min: 36.3}
  - {id: must-fail-opened, of: packet, figure: opened, min: 60.5}
