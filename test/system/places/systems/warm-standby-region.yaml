# Expected: pass; back after 30 s: all users are in east; west has none, but servers and a copy
version: 1
name: warm standby region
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: east, users: 100%, campuses: [east-1]}, {id: west, users: 0%, campuses: [west-1]}]
lines: [{id: coast, between: [east, west], bandwidth: 1Gbps, delay: 30ms}]
access: {elsewhere: 30s}
sets:
  elsewhere: 20s
  storage: {replicas: 2, write: 1, placement: [0, 0], regions: [0, 1], asyncLag: 1s, failover: {detection: 15s, election: 5s, decidedBy: outside}}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {order: {does: [call: shop]}}
services: {shop: {servers: {east: 4, west: 2}, threads: 100, cores: 4, does: [logic: 5ms, write: 1]}}
faults: [{kind: loseIdc, idc: east-1, at: 30s}]
budgets: [{id: rto, figure: recovery, fault: loseIdc, good: 95%, max: 45s}]
