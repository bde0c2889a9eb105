# The primary's region is cut off from a larger one, and takes its own 10 writes/s until the promotion after 30 s.
version: 1
name: split brain
defaults: neutral
run: {from: 2027-03-01 10:00, to: 70s}
client: {retries: 0}
regions: [{id: east, users: 50%, campuses: [east-a]}, {id: west, users: 50%, campuses: [west-a, west-b]}]
traffic: {push: {background: [{from: 0s, to: 70s, rate: 20/s}]}}
requests: {push: {does: [call: app]}}
services:
  app: {servers: {east: 2, west: 2}, threads: 100, cores: 2, does: [logic: 5ms, call: db/put], calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}}
databases:
  db: {primary: east-a, replicas: [{in: west-a}, {in: west-b}], failover: 30s, cores: 4, writes: {put: [wait: 5ms]}}
faults: [{kind: partitionRegions, between: [east, west], at: 20s, for: 45s}]
budgets: [{id: lost, figure: lostWrites, of: db, max: 10}]
