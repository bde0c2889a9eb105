# Real, on a quiet machine: p99 0.98 s (MySQL 5.7), 1.05 s (MySQL 9.6), 0.94 s (MariaDB). The real queue refused nobody.
version: 1
kind: lab
name: 500 members, 100 shares, serial queue
run: {requests: 2000, warmup: 500, replications: 3, seed: mysql}
sources: [{id: users, arrivals: {renewal: 12s, batch: 500}, path: [packet]}]
sets:
  - id: set
    grab: {engine: fifo, transactionsMax: 100}
    database: {work: {lognormal: {mean: 10.5ms, sd: 2ms}}}
    packets: [{id: packet, shares: 100, crowd: 500}]
budgets:
  - {id: must-pass-p99, of: users, figure: response.p99, max: 1240ms}
  - {id: must-fail-p99, of: users, figure: response.p99, max: 740ms}
