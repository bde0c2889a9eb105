# Right: 70 s, and the timeout of 1 s
version: 1
name: dns faster than database
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: east, users: 50%, campuses: [east-1]}, {id: west, users: 50%, campuses: [west-1]}]
lines: [{id: coast, between: [east, west], bandwidth: 1Gbps, delay: 30ms}]
access: {elsewhere: 10s}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {order: {does: [call: shop]}}
faults: [{kind: loseIdc, idc: east-1, at: 20s}]
budgets: [{id: rto, figure: recovery, fault: loseIdc, good: 95%, max: 30s}]
services: {shop: {servers: 4, threads: 200, cores: 4, does: [logic: 5ms, call: db/put], calls: {db: {timeout: 1s}}}}
databases: {db: {primary: east-1, replicas: [{in: west-1}], failover: 70s, writes: {put: [wait: 2ms]}}}
