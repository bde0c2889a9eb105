# A fix that only the report shows is tried with other seeds, too.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: actions, text: admitting*, unsure: api-up}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic:
  api: {background: [{from: 0s, to: 4min, rate: 40/s}]}
  report: {background: [{from: 0s, to: 4min, rate: 0.2/s}, {from: 1min, to: 3min, rate: 2/s}]}
requests: {api: {does: [{call: app/api}]}, report: {does: [{call: app/report}]}}
services:
  app:
    servers: 2
    cores: 2
    threads: 30
    does: {api: [{logic: 8ms}, {call: db/row}], report: [{logic: 50ms}, {call: db/scan}]}
    calls: {db: {pool: 10, whenFull: wait, timeout: 10s}}
  db: {is: database, threads: none, cores: 2, maxConnections: 60, does: {row: [{logic: 5ms}], scan: [{logic: 1.5s}]}}
budgets:
  - {id: api-fast, figure: latency, step: api, max: 600ms}
  - {id: api-up, figure: availability, steps: [api], min: 99%}
