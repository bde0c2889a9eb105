# Right: 30 s, no write lost
version: 1
name: multi az database
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic: {order: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {order: {does: [call: shop]}}
faults: [{kind: loseIdc, idc: a, at: 30s}]
budgets: [{id: rto, figure: recovery, fault: loseIdc, good: 95%, max: 45s}]
services: {shop: {servers: 4, threads: 200, cores: 4, health: {every: 2s, failures: 2}, does: [logic: 5ms, call: db/put], calls: {db: {timeout: 2s}}}}
databases: {db: {primary: a, replicas: [{in: b, sync: true}], failover: 30s, ackTimeout: 10s, writes: {put: [wait: 2ms]}}}
