# Real, on a quiet machine with MySQL 5.7: p99 4.8 s for the crowd, and 396 ms for the other packets.
version: 1
kind: lab
name: 500 members, 100 shares, row lock, and other packets beside them
run: {requests: 2960, warmup: 740, replications: 3, seed: mysql}
sources:
  - {id: users, arrivals: {renewal: 12s, batch: 500}, path: [packet]}
  - {id: beside, arrivals: {poisson: 20/s}, path: [others]}
sets:
  - id: set
    grab: {engine: db}
    database: {work: {lognormal: {mean: 10.5ms, sd: 2ms}}}
    packets: [{id: packet, shares: 100, crowd: 500}, {id: others, shares: 1000, sideBySide: 5000}]
budgets:
  - {id: must-pass-crowd, of: users, figure: response.p99, max: 6s}
  - {id: must-pass-beside, of: beside, figure: response.p99, max: 495ms}
