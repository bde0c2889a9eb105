# Expected: fail; back after 70 s: users move after 10 s, but the standby is promoted after 70 s
version: 1
name: dns faster than database
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: east, users: 50%, campuses: [east-1]}, {id: west, users: 50%, campuses: [west-1]}]
lines: [{id: coast, between: [east, west], bandwidth: 1Gbps, delay: 30ms}]
access: {elsewhere: 10s}
sets:
  count: 2
  elsewhere: 70s
  storage: {replicas: 2, write: 1, placement: [0, 0], regions: [0, 1], failover: {detection: 60s, election: 10s, decidedBy: outside}}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {order: {does: [call: shop]}}
services: {shop: {servers: 4, threads: 100, cores: 4, does: [logic: 5ms, read: 1, write: 1]}}
faults: [{kind: loseIdc, idc: east-1, at: 20s}]
budgets: [{id: rto, figure: recovery, fault: loseIdc, good: 95%, max: 30s}]
