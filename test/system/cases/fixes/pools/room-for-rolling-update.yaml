# A pool leaves room for a rolling update, and the autoscaler that uses up connections is a cause.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.web.calls.db.pool: 7}}
  - ask: why
    verdict: missed
    causes:
      - {keys: services.web.scaling.max}
      - {keys: services.db.maxConnections}
    notes: {code: why}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 2min}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 2min, rate: 30/s}, {from: 30s, to: 2min, rate: 65/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    cores: 1
    threads: 50
    start: {takes: 5s}
    scaling: {by: cores, target: 40%, min: 3, max: 10}
    does: [logic: 26ms, call: db]
    calls: {db: {pool: 20, whenFull: wait, timeout: 2s}}
  db: {threads: none, maxConnections: 97, cores: 4, does: [logic: 6ms]}
