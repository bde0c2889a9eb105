# The replica lacks 12 MB when the primary is lost. Patroni promoted none that lacked 2.7 MB.
version: 1
defaults: neutral
client: {retries: 0}
name: The standby is lost, and then the primary
run: {from: 2026-11-27 20:00, to: 4min}
regions: [{id: us, users: 100%, campuses: [a, b, c]}]
traffic: {save: {background: [{from: 0s, to: 4min, rate: 10/s}]}}
requests: {save: {does: [call: web]}}
services:
  web: {servers: 3, threads: 50, cores: 2, does: [call: db/put], calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}}
databases:
  db: {primary: a, replicas: [{in: b}], failover: 35s, logBytes: 20kB, writes: {put: [wait: 5ms]}}
faults:
  - {kind: loseServers, service: db, in: b, at: 30s, for: 70s}
  - {kind: loseServers, service: db, in: a, at: 90s}
budgets: [{id: rto, figure: rto, of: db, max: 1min}]
