# Right: down for 30 s, 590 lost
version: 1
name: A primary and a standby
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:06"}
client: {retries: 0}
traffic: {order: {background: [{from: 0s, to: 6min, rate: 20/s}]}}
requests: {order: {does: [call: db/put]}}
databases: {db: {replicas: [{in: main-2, sync: true}], failover: 30s, ackTimeout: 1s, reads: {get: [wait: 1ms]}, writes: {put: [wait: 2ms]}}}
faults:
  - {kind: loseServers, service: db, servers: 1, at: "20:01"}
budgets:
  - {id: back, figure: recovery, fault: loseServers, max: 1min}
