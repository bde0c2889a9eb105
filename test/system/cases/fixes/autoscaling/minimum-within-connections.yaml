# No minimum of servers is advised that exceeds the database's connections in quiet hours.
x-expect:
  - ask: run
    verdict: noGoals
    fixes:
      none: {set: {services.web.scaling.min: 7..}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 0}
traffic:
  browse:
    background: [{from: 0s, to: 60s, rate: 30/s}]
    rounds: [{name: ad, at: 20s, frames: [{after: 0s, rate: 130/s}, {after: 30s, rate: 130/s}]}]
requests: {browse: {does: [call: web]}}
services:
  web:
    threads: 30
    cores: 1
    start: {takes: 40s}
    scaling: {min: 2, max: 12, target: 70%}
    does: [logic: 40ms, call: db]
    calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}
  db: {servers: 1, threads: 100, maxConnections: 60, does: [wait: 6ms]}
