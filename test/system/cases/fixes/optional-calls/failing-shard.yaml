# An answer without a failing shard keeps the data of the other shards.
x-expect:
  - ask: run
    verdict: noGoals
    fixes: {keys: services.api.calls.users.breaker.per, counts: {degraded: 600..899}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {profile: {background: [{from: 0s, to: 1min, rate: 50/s}]}}
requests: {profile: {does: [call: api]}}
services:
  api: {servers: 2, threads: 50, does: [logic: 4ms, call: users], calls: {users: {timeout: 500ms, breaker: {per: service, failures: 25%, open: 45s}}}}
  users: {shards: 3, threads: 20, does: [wait: 10ms]}
faults: [{kind: grayService, service: users, shards: 1, failures: 100%, at: 10s, for: 40s}]
