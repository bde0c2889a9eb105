version: 1
name: zero rpo with an asynchronous standby
defaults: neutral
run: {from: 2027-03-01 10:00, to: 2min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b]}]
traffic: {save: {background: [{from: 0s, to: 2min, rate: 10/s}]}}
requests: {save: {does: [call: app]}}
services:
  app: {servers: 2, threads: 50, cores: 2, does: [logic: 5ms, call: db/put], calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}}
databases:
  db: {primary: eu-a, replicas: [{in: eu-b, sync: false, lag: 5s}], failover: 20s, cores: 4, writes: {put: [wait: 5ms]}}
faults: [{kind: loseServers, service: db, servers: 1, at: 30s}]
budgets: [{id: rpo, figure: rpo, of: db, max: 0s}]
