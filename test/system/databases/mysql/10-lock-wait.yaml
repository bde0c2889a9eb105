# Real: 53 % fail. p99 of the others: 1.1 s with MariaDB. MySQL ends lock waits up to a second late, which is not simulated.
version: 1
kind: lab
name: Twice the capacity, lock wait of 1 s
run: {requests: 1000, warmup: 80, replications: 3, seed: mysql}
sources: [{id: users, arrivals: {poisson: 20/s}, path: [net, packet]}]
stations: [{id: net, servers: 2000, service: 3.1ms}]
sets:
  - id: set
    grab: {engine: db}
    database: {replicas: 3, write: 2, work: {lognormal: {mean: 102.5ms, sd: 3ms}}, legs: {write: 6.3ms}, lockWait: 1s}
    packets: [{id: packet, shares: 1M}]
budgets:
  - {id: must-pass-refused, of: users, figure: refused, max: 0.657}
  - {id: must-fail-refused, of: users, figure: refused, max: 0.395}
  - {id: must-pass-p99, of: users, figure: response.p99, max: 1375ms}
  - {id: must-fail-p99, of: users, figure: response.p99, max: 825ms}
