# An old server that only finishes its requests does not show as a lack of connections.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline:
      has: {event: overload, text: crm *}
      none: {event: connections}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic: {open: {background: [{from: 0s, to: 3min, rate: 50/s}]}}
requests: {open: {does: [{call: crm}]}}
services:
  crm:
    servers: 4
    cores: 1
    threads: 20
    start: {takes: 20s, slower: 4, for: 30s}
    does: [{logic: 45ms}, {call: db}]
    calls: {db: {pool: 9, whenFull: wait, timeout: 2s}}
  db: {is: database, threads: none, cores: 4, maxConnections: 45, does: [{logic: 6ms}]}
faults: [{kind: restartServers, service: crm, at: 1min}]
