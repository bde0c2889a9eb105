# Health checks that let a failing server back in are not said to have noticed it for good.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    result: {incidents: {first: {removals: {first: {isTemporary: true}}}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 3min, rate: 60/s}]}}
requests: {page: {does: [call: api]}}
services: {api: {servers: 5, cores: 2, threads: 30, health: {every: 2s}, does: [logic: 20ms]}}
faults: [{kind: grayService, service: api, servers: 1, failures: 60%, at: 10s}]
