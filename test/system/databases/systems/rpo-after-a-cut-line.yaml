# Right: 50/s x 20 s + 100/s x 0.03 s = 1,003 writes lost
version: 1
name: rpo after a cut line
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: east, users: 50%, campuses: [east-1]}, {id: west, users: 50%, campuses: [west-1]}]
lines: [{id: coast, between: [east, west], bandwidth: 1Gbps, delay: 30ms}]
access: {elsewhere: 20s}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {order: {does: [call: shop]}}
faults: [{kind: cutLine, line: coast, at: 10s}, {kind: loseIdc, idc: east-1, at: 30s}]
budgets: [{id: rpo, figure: lostWrites, of: db, max: 50}]
services: {shop: {servers: 4, threads: 200, cores: 4, does: [logic: 5ms, call: db/put], calls: {db: {timeout: 1s}}}}
databases: {db: {primary: east-1, replicas: [{in: west-1, lag: 100ms}], failover: 20s, writes: {put: [wait: 2ms]}}}
