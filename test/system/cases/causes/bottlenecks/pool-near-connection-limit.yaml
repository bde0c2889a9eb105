# A pool is found to be too small, even if ten times its size exceeds the database's limit.
x-expect:
  - ask: run
    verdict: noGoals
    causes: {keys: [services.web.calls.db.pool, services.db.maxConnections], counts: {unanswered: 0}}
    fixes: {set: {services.web.calls.db.pool: 4..10}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 150/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 100, cores: 2, does: [call: db], calls: {db: {pool: 3, whenFull: wait, timeout: 2s}}}
  db: {threads: none, maxConnections: 20, does: [wait: 45ms]}
