# Right: when the burst ends, a replica that applies 50 writes/s is 5,400 writes, or 57 s, behind
version: 1
name: A burst of writes
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:05"}
traffic:
  token: {background: [{from: 0s, to: 5min, rate: 10/s}, {from: 1min, to: 3min, rate: 85/s}]}
requests:
  token: {does: [call: db/put], then: [{request: use, share: 100%, after: 1s}]}
  use: {does: [call: web]}
databases: {db: {replicas: [{in: main-2, applyRate: 50/s}], reads: {get: [wait: 1ms]}, writes: {put: [wait: 2ms]}}}
services: {web: {threads: 50, does: [{call: db/get, from: replica}]}}
budgets:
  - {id: lag, figure: lag, when: {to: 3min}, max: 5s}
  - {id: fresh, figure: staleReads, max: 1%}
