# A size that some of 20 runs refute is enlarged, not left out.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.db.cores: 6}, meets: [paying, viewing]}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 1}
traffic: {pay: {background: [{from: 0s, to: 3min, rate: 10/s}]}, view: {background: [{from: 0s, to: 3min, rate: 50/s}]}}
requests: {pay: {does: [call: edge/pay]}, view: {does: [call: edge/view]}}
services:
  edge:
    servers: 2
    threads: 200
    does: {pay: [logic: 2ms, call: ledger/pay], view: [logic: 2ms, call: ledger/view]}
    calls: {ledger: {timeout: 1s, retries: 2}}
  ledger:
    servers: 3
    threads: 50
    cores: 2
    does: {pay: [logic: 10ms, call: db/w, call: visa], view: [logic: 5ms, call: db/r]}
    calls: {db: {timeout: 400ms, retries: 2, pool: 30, whenFull: wait}, visa: {timeout: 5s}}
  db: {is: database, threads: none, cores: 2, maxConnections: 97, does: {r: [logic: {exponential: 18ms}], w: [logic: {exponential: 30ms}]}}
partners: {visa: {serviceTime: {exponential: 250ms}, limit: 100/s}}
faults: [{kind: grayService, service: db, slower: 3, at: 1min, for: 15s}]
budgets:
  - {id: paying, figure: availability, steps: [pay], min: 99%}
  - {id: viewing, figure: availability, steps: [view], min: 99%}
