# For 5 min the replica applies 8 of 20 writes a second, so it falls 180 s behind.
version: 1
name: A replica replays slowly for five minutes
defaults: neutral
run: {from: 2026-03-02 09:00, to: 12min}
regions: [{id: eu, users: 70%, campuses: [eu-a, eu-b]}, {id: us, users: 30%, campuses: [us-a]}]
traffic:
  save: {background: [{rate: 20/s}]}
  show: {background: [{rate: 5/s}]}
requests:
  save: {does: [call: app/save]}
  show: {does: [call: app/show]}
services:
  app: {servers: {eu: 2, us: 1}, threads: 50, does: {save: [call: db/put], show: [{call: db/get, from: replica}]}}
databases:
  db:
    primary: eu-a
    replicas: [{in: eu-b}, {in: us-a, applyRate: 32/s}]
    reads: {get: [wait: 2ms]}
    writes: {put: [wait: 2ms]}
faults:
  - {kind: grayService, service: db, in: us-a, slower: 4, at: 1min, for: 5min}
budgets:
  - {id: fresh, figure: lag, of: db, max: 30s}
