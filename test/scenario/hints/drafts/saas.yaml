version: 1
name: SaaS in cells
defaults: neutral
run: {from: 2026-11-27 10:00, to: 5min}
regions: [{id: us, users: 100%, campuses: [a, b, c]}]
traffic:
  view: {background: [{rate: 40/s}]}
  edit: {background: [{rate: 8/s}]}
requests:
  view: {does: [call: app/view]}
  edit: {does: [call: app/edit]}
cells:
  count: 4
  routeBy: tenant
  contains: [app, db]
services:
  app:
    servers: 3
    threads: 20
    does:
      view: [logic: 10ms, {call: db/get, from: replica}]
      edit: [logic: 15ms, call: db/put]
databases:
  db:
    primary: a
    readReplicas: 2
    replicationLag: 100ms
    cores: 2
    reads: {get: [logic: 5ms]}
    writes: {put: [logic: 8ms]}
faults:
  - {kind: badDeploy, service: app, cell: 2, errorRate: 50%, at: "10:01", rollbackAfter: 2min}
budgets:
  - {id: up, figure: availability, min: 99.9%}
  - {id: others, figure: availability, cell: 1, min: 99.9%}
