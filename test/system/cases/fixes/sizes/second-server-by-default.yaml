# A lost single server gets a second one, even if the file gives no number of servers.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.db.servers: 2}, hasCondition: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 2min}
client: {retries: 0}
traffic: {chart: {background: [{from: 0s, to: 2min, rate: 20/s}]}}
requests: {chart: {does: [call: ehr]}}
services:
  ehr: {servers: 3, threads: 30, does: [logic: 10ms, call: db], calls: {db: {timeout: 1s}}}
  db: {is: database, threads: none, cores: 4, does: [logic: 5ms]}
faults: [{kind: loseServers, service: db, servers: 1, at: 30s, for: 25s}]
budgets: [{id: up, figure: availability, min: 99%}]
