# Expected: pass, all gate rows. Six servers at 5 % load, a synchronous standby after 35 s, no lost write.
version: 1
name: saas multi az
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
client: {retries: 1}
regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b, eu-c]}]
traffic:
  view: {background: [{from: 0s, to: 3min, rate: 30/s}]}
  save: {background: [{from: 0s, to: 3min, rate: 10/s}]}
requests:
  view: {does: [call: app/view]}
  save: {does: [call: app/save]}
services:
  app:
    servers: 6
    threads: 50
    cores: 2
    health: {every: 5s, failures: 2}
    does:
      view: [logic: 15ms, call: db/get]
      save: [logic: 15ms, call: db/put]
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s, cache: {hit: 80%, entries: 1000}}}
databases:
  db:
    primary: eu-a
    replicas: [{in: eu-b, sync: true, reads: false}]
    failover: 35s
    ackTimeout: 10s
    cores: 4
    reads: {get: [logic: 3ms]}
    writes: {put: [logic: 3ms, wait: 5ms]}
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: fast, figure: latency, step: view, quantile: 95%, max: 500ms}
  - {id: rto, figure: rto, of: db, max: 60s}
  - {id: rpo, figure: rpo, of: db, max: 0s}
failures: {survive: [server, database, campus]}
