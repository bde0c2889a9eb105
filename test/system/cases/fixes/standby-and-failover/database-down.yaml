# A database that is down gets the advice of a standby, although another fault uses up the search.
x-expect:
  - ask: run
    lines: {kind: standby, about: tripdb}

version: 1
name: My system
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:05"}

traffic:
  visit: {background: [{from: "12:00", to: "12:05", rate: 100/s}, {from: "12:02:00", to: "12:03:00", rate: 400/s}]}
requests:
  visit: {does: [call: gateway]}
services:
  gateway: {servers: 3, cores: 2, threads: 100, does: [logic: 10ms, call: trips, call: matching]}
  trips: {servers: 3, cores: 2, threads: 100, does: [logic: 10ms, call: tripdb, publish: events], calls: {tripdb: {pool: 10, whenFull: wait, timeout: 5s}}}
  tripdb: {threads: none, cores: 8, maxConnections: 97, does: [logic: 5ms]}
  matching: {servers: 3, cores: 2, threads: 100, does: [logic: 10ms, call: maps, call: read-replica], calls: {read-replica: {pool: 10, whenFull: wait, timeout: 5s, cache: {hit: 90%, entries: 10k}}, maps: {timeout: 1s, whenFailed: goOn}}}
  read-replica: {threads: none, cores: 8, maxConnections: 97, does: [logic: 5ms]}
queues:
  events: {consumers: 16, serviceTime: 20ms}
partners:
  maps: {serviceTime: 300ms}
faults:
  - {kind: grayPartner, partner: maps, delay: 20s, at: "12:00:30", for: 1min}
  - {kind: loseServers, service: tripdb, at: "12:03:30", for: 1min}

budgets:
  - {id: answered, figure: availability, min: 99.9%}
