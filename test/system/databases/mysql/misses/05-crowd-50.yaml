# Real: p50 462 ms, p99 850 ms (738 to 969).
version: 1
kind: lab
name: 50 members, 10 shares, row lock
run: {requests: 200, warmup: 50, replications: 3, seed: mysql}
sources:
  - {id: users, arrivals: {renewal: 1.5s, batch: 50}, path: [net, packet]}
stations: [{id: net, servers: 2000, service: 3.1ms}]
sets:
  - id: set
    grab: {engine: db}
    database: {replicas: 3, write: 2, work: {lognormal: {mean: 10.5ms, sd: 3ms}}, legs: {write: 6.3ms}}
    packets: [{id: packet, shares: 10, crowd: 50}]
budgets:
  - {id: must-pass-p50, of: users, figure: response.p50, max: 578ms}
  - {id: must-fail-p50, of: users, figure: response.p50, max: 346ms}
