# Expected: pass. The file allows an RPO of 5 s; only the one or two writes that are on the line (40 ms) are lost.
version: 1
name: gate and an allowed rpo
defaults: neutral
run: {from: 2027-03-01 10:00, to: 2min}
client: {retries: 0}
regions: [{id: us, users: 100%, campuses: [us-a]}, {id: eu, users: 0%, campuses: [eu-a]}]
lines: [{id: atlantic, between: [us, eu], bandwidth: 1Gbps, delay: 40ms}]
access: {elsewhere: 20s}
traffic: {save: {background: [{from: 0s, to: 2min, rate: 30/s}]}}
requests: {save: {does: [call: app]}}
services:
  app: {servers: {us: 2, eu: 2}, threads: 100, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms, call: db/put], calls: {db: {pool: 10, whenFull: wait, timeout: 1s}}}
databases:
  db: {primary: us-a, replicas: [{in: eu-a}], failover: 20s, cores: 4, writes: {put: [wait: 5ms]}}
faults: [{kind: loseRegion, region: us, at: 30s}]
budgets:
  - {id: rto, figure: rto, of: db, max: 1min}
  - {id: rpo, figure: rpo, of: db, max: 5s}
failures: {survive: [region/us]}
