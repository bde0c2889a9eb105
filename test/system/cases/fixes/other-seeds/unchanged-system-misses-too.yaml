# A fix is not charged with a goal that the unchanged system can miss, too.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      keys:
        - faults.restartServers.batches
        - faults.restartServers.for
        - faults.restartServers.maxSurge
        - faults.restartServers.maxUnavailable
      notes: seeds

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 5min, scale: 1/1}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 1}
traffic:
  read: {background: [{from: 0s, to: 5min, rate: 40/s}]}
  export: {closed: {clients: 4, think: 2s}}
requests:
  read: {does: [call: gw/read]}
  export: {core: false, does: [call: gw/export]}
services:
  gw:
    servers: 2
    cores: 1
    threads: 50
    does: {read: [logic: 1ms, call: auth, call: db/point], export: [logic: 1ms, call: auth, call: db/scan]}
    calls:
      auth: {timeout: 500ms, retries: 1, cache: {hit: 80%, entries: 500, location: server}}
      db: {pool: 4, whenFull: wait, timeout: 10s}
  auth: {servers: 2, cores: 1, threads: 10, start: {takes: 30s}, does: [logic: 20ms]}
  db: {is: database, threads: none, cores: 4, does: {point: [logic: 5ms], scan: [logic: 1500ms]}}
faults:
  - {kind: restartServers, name: auth release, service: auth, batches: 1, at: 1min, for: 30s}
  - {kind: grayService, name: vacuum, service: db, slower: 3, at: 3min, for: 1min}
budgets:
  - {id: reads, figure: availability, min: 99.9%}
  - {id: reads-fast, figure: latency, step: read, max: 600ms}
  - {id: auth-back, figure: recovery, fault: auth release, max: 45s}
  - {id: db-back, figure: recovery, fault: vacuum, max: 30s}
