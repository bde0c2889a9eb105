# A run warns of a fix that meets the default goal only if users retry.
x-expect:
  - ask: run
    verdict: noGoals
    fixes: {keys: services.bff.calls.ledger.timeout, notes: unsettled}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic: {balance: {background: [{from: 0s, to: 4min, rate: 40/s}]}}
requests: {balance: {does: [call: bff]}}
services:
  bff: {servers: 2, threads: 20, does: [logic: 5ms, call: ledger]}
  ledger: {servers: 2, threads: 20, does: [logic: 20ms]}
faults: [{kind: degradeCalls, from: bff, to: ledger, loss: 5%, at: 1min, for: 1min}]
