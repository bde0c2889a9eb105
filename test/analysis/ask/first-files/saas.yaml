# Writes that hang on the cut line use up the database's 97 connections, so reads fail as well.
version: 1
name: Two-region SaaS
defaults: neutral
run: {from: 2027-03-01 10:00, to: 16s}
regions:
  - {id: east, users: 60%, campuses: [east-1]}
  - {id: west, users: 40%, campuses: [west-1]}
lines:
  - {id: private, between: [east, west], bandwidth: 1Gbps, delay: 35ms}
  - {id: vpn, between: [east, west], bandwidth: 100Mbps, delay: 60ms}
routes:
  - {id: ew, between: [east, west], lines: [private, vpn], switchTime: 10s}
client: {retries: 1}
traffic:
  read: {background: [{rate: 300/s}]}
  write: {background: [{rate: 100/s}]}
requests:
  read: {does: [call: app/read]}
  write: {does: [call: app/write]}
services:
  app:
    servers: {east: 6, west: 6}
    cores: 4
    threads: 100
    does:
      read: [logic: 10ms, {call: db/get, from: nearest}]
      write: [logic: 10ms, call: db/put]
databases:
  db:
    primary: east-1
    replicas: [{in: west-1, lag: 1s}]
    reads: {get: [wait: 2ms]}
    writes: {put: [wait: 5ms]}
faults:
  - {kind: cutLine, line: private, at: 1s, for: 15s}
budgets:
  - {id: up, figure: availability, min: 99.9%}
  - {id: write-fast, figure: latency, step: write, quantile: 99%, max: 300ms}
