# Expected: fail; 1,800 missing: the ledger is down for good from 30 s on, so nothing can be booked
version: 1
name: reconciled into a dead ledger
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 2min, rate: 20/s}]}}
requests: {pay: {does: [call: api]}}
services:
  api: {servers: 2, threads: 50, cores: 4, does: [logic: 5ms, write: 1, publish: bookings]}
  ledger: {servers: 2, threads: 50, cores: 4, does: [logic: 10ms]}
queues:
  bookings: {consumers: 8, calls: ledger, retries: 2, allowedLag: 1min}
  reconciliation: {enabled: true, every: 10s, lag: 30s}
faults: [{kind: loseServers, service: ledger, at: 30s}]
budgets: [{id: right, figure: wrongRecords, of: bookings, max: 0}]
