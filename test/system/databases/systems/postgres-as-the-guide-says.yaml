# Right: 68.3 %. The calls of the last 2 s of the outage wait for the new primary.
version: 1
name: postgres as the guide says
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {order: {does: [call: web]}}
budgets: [{id: up, figure: availability, min: 90%}]
services: {web: {servers: 4, threads: 100, cores: 4, does: [logic: 5ms, call: db/put], calls: {db: {pool: 10, whenFull: wait, timeout: 2s}}}}
databases: {db: {primary: main-1, replicas: [{in: main-2}], failover: 40s, maxConnections: 97, writes: {put: [wait: {exponential: 15ms}]}}}
faults: [{kind: loseServers, service: db, servers: 1, at: 30s}]
