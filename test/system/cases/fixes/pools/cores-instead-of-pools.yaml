# A saturated database gets more cores instead of larger pools that make its overload last.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: services.db.cores}
      none: {notes: saturated}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic:
  payslip: {background: [{from: 0s, to: 4min, rate: 25/s}]}
  export: {background: [{from: 0s, to: 4min, rate: 0.2/s}, {from: 1min, to: 2min, rate: 2/s}]}
requests: {payslip: {does: [{call: hr/payslip}]}, export: {does: [{call: hr/export}]}}
services:
  hr:
    servers: 2
    cores: 2
    threads: 12
    does: {payslip: [{logic: 10ms}, {call: db/row}], export: [{logic: 50ms}, {call: db/scan}]}
    calls: {db: {pool: 5, whenFull: wait, timeout: 10s}}
  db: {is: database, threads: none, cores: 2, does: {row: [{logic: 6ms}], scan: [{logic: 1500ms}]}}
budgets: [{id: fast, figure: latency, step: payslip, max: 1s}, {id: up, figure: availability, steps: [payslip], min: 99.5%}]
