# Expected: fail; 250 writes lost: 50/s x 5 s of lag when east is lost
version: 1
name: rpo of a region
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: east, users: 50%, campuses: [east-1]}, {id: west, users: 50%, campuses: [west-1]}]
lines: [{id: coast, between: [east, west], bandwidth: 1Gbps, delay: 30ms}]
access: {elsewhere: 20s}
sets:
  count: 2
  elsewhere: 20s
  storage: {replicas: 2, write: 1, placement: [0, 0], regions: [0, 1], asyncLag: 5s, failover: {detection: 15s, election: 5s, decidedBy: outside}}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {order: {does: [call: shop]}}
services: {shop: {servers: 4, threads: 100, cores: 4, does: [logic: 5ms, write: 1]}}
faults: [{kind: loseIdc, idc: east-1, at: 30s}]
budgets: [{id: rpo, figure: count, of: staleness.lostWrites, max: 50}]
