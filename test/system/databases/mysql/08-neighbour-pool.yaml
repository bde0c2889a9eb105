# Real: p99 of the other packets 5.8 s (5.3 to 6.0).
version: 1
kind: lab
name: Other packets beside a crowd, 32 connections
run: {requests: 2960, warmup: 740, replications: 3, seed: mysql}
sources:
  - {id: users, arrivals: {renewal: 12s, batch: 500}, path: [net, packet]}
  - {id: beside, arrivals: {poisson: 20/s}, path: [net, others]}
stations: [{id: net, servers: 2000, service: 3.1ms}]
sets:
  - id: set
    grab: {engine: db}
    database: {replicas: 3, write: 2, work: {lognormal: {mean: 10.5ms, sd: 3ms}}, legs: {write: 6.3ms}, connections: 32}
    packets: [{id: packet, shares: 100, crowd: 500}, {id: others, shares: 1000, sideBySide: 5000}]
budgets:
  - {id: must-pass-p99, of: beside, figure: response.p99, max: 7200ms}
  - {id: must-fail-p99, of: beside, figure: response.p99, max: 4320ms}
