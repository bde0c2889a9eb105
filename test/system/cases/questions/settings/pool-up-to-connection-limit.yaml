# The range of a pool ends at the connection limit of its database.
x-expect:
  - ask: settings
    answer: {settings: {key: services.api.calls.db.pool, to: 30..32}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {balance: {background: [{from: 0s, to: 60s, rate: 25/s}]}, transfer: {background: [{from: 0s, to: 60s, rate: 5/s}]}}
requests: {balance: {does: [call: api/balance]}, transfer: {does: [call: api/transfer]}}
services:
  api:
    servers: 3
    threads: 40
    does: {balance: [call: db/accounts], transfer: [call: fraud, call: db/transfers]}
    calls: {db: {pool: 8, whenFull: wait, timeout: 5s}, fraud: {timeout: 600ms, whenFailed: goOn}}
  fraud: {threads: 10, does: [wait: 80ms]}
  db: {threads: none, maxConnections: 97, does: {accounts: [wait: 5ms], transfers: [wait: 20ms]}}
faults:
  - {kind: loseServers, service: fraud, servers: 1, at: 5s, for: 5s}
  - {kind: lockTable, service: db, work: transfers, at: 25s, for: 2s, name: migration}
switches: [{name: no transfers, set: requests.transfer.admit, to: 0%}]
budgets: [{id: up, figure: availability, min: 99%}, {id: quick, figure: latency, step: balance, max: 1s}]
