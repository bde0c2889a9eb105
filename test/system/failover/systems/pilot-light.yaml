# The standby has to grow from 1 server to the 3 or 4 that 50/s x 50 ms need. Of 12 servers in total, it may have only 2.
version: 1
name: pilot light
defaults: neutral
run: {from: 2027-03-01 10:00, to: 7min}
client: {retries: 0}
regions: [{id: east, users: 100%, campuses: [east-a, east-b]}, {id: west, users: 0%, campuses: [west-a]}]
lines: [{id: backbone, between: [east, west], bandwidth: 1Gbps, delay: 30ms}]
access: {elsewhere: 60s}
traffic: {book: {background: [{from: 0s, to: 7min, rate: 50/s}]}}
requests: {book: {does: [call: app]}}
services:
  app:
    servers: {east: 5, west: 1}
    threads: 20
    cores: 1
    start: {takes: 20s}
    scaling: {min: 6, max: 12, target: 60%}
    does: [logic: 50ms, call: db/put]
    calls: {db: {pool: 5, whenFull: wait, timeout: 2s}}
databases:
  db: {primary: east-a, replicas: [{in: west-a}], failover: 60s, cores: 4, writes: {put: [wait: 5ms]}}
faults: [{kind: loseRegion, region: east, at: 30s}]
budgets:
  - {id: back, figure: recovery, fault: loseRegion, good: 95%, max: 5min}
  - {id: rpo, figure: rpo, of: db, max: 5s}
