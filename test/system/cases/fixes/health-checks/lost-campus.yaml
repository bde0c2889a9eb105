# If a campus is lost, callers are advised to avoid its servers.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.app.health.passive}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 2}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {get: {does: [call: app]}}
services: {app: {servers: 6, threads: 50, does: [logic: 10ms]}}
faults: [{kind: loseIdc, idc: a, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
