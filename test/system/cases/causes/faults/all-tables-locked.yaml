# A lock of all tables is not told as that of one.
x-expect:
  - ask: run
    search: causes
    verdict: noGoals
    causes:
      first: {keys: faults.lockTable.off, text: all tables*}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1}
client: {timeout: {wifi: 1s, cellular: 1s}, retries: 0}
traffic: {page: {background: [{from: 0s, to: 2min, rate: 20/s}]}}
requests: {page: {does: [call: db]}}
services: {db: {threads: 10, queue: 0, does: [wait: 5ms]}}
faults: [{kind: lockTable, service: db, at: 10s, for: 49s}]
