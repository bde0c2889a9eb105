# Right: 80 %
version: 1
name: read copy lost
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
traffic: {report: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {report: {does: [call: web]}}
budgets: [{id: up, figure: availability, when: {from: 45s, to: 2min}, min: 95%}]
services: {web: {servers: 4, threads: 200, cores: 4, does: [logic: 5ms, {call: db/get, from: replica}], calls: {db: {timeout: 1s}}}}
databases: {db: {primary: a, replicas: [{in: a}, {in: b}, {in: c}], threads: 1, queue: 10, health: {every: 2s, failures: 2}, reads: {get: [logic: 25ms]}}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
faults: [{kind: loseServers, service: db, servers: 2, at: 30s}]
