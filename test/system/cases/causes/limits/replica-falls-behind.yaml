# A replica that applies too few writes is the cause of its lag, and puts no budget on requests at risk.
x-expect:
  - ask: why
    lines: {kind: goals, goals: {only: fresh}}
    causes:
      only: {keys: databases.db.replicas.0.applyRate, meets: fresh}

version: 1
name: T
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:02"}
traffic:
  save: {background: [{rate: 10/s}]}
requests:
  save: {does: [call: web]}
services:
  web: {threads: 20, does: [logic: 5ms, call: db/save]}
databases:
  db: {primary: main-1, replicas: [{in: main-2, applyRate: 7/s}], writes: {save: [wait: 2ms]}}
budgets:
  - {id: fresh, figure: lag, of: db, max: 5s}
