# The errors of one bad server are retried at another server.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: services.gateway.calls.users.retries, meets: answered}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 80/s}]}}
requests: {get: {does: [call: gateway]}}
services:
  gateway: {servers: 2, threads: none, cores: 1, does: [logic: 1ms, call: users], calls: {users: {timeout: 2s}}}
  users: {servers: 5, threads: 20, cores: 2, does: [logic: 20ms]}
faults: [{kind: grayService, service: users, servers: 1, failures: 60%, at: 50s, for: 80s}]
