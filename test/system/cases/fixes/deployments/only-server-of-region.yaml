# The only server of a region is not saturated while it restarts, and a rolling update is the fix.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: faults.restartServers.maxSurge}
    timeline:
      none: {event: overload}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {retries: 1}
regions: [{id: us, users: 70%, campuses: [us1, us2]}, {id: eu, users: 30%, campuses: [eu1]}]
access: {servers: {us: 2, eu: 2}}
traffic: {view: {background: [{from: 0s, to: 4min, rate: 40/s}]}}
requests: {view: {does: [call: app]}}
services: {app: {servers: {us: 2, eu: 1}, threads: 20, cores: 1, start: {takes: 20s}, does: [logic: 30ms]}}
faults: [{kind: restartServers, service: app, region: eu, batches: 1, at: 1min, for: 20s}]
budgets: [{id: up, figure: availability, min: 99%}]
