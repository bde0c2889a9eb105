# Expected: fail; 0 %: two of three copies were in the lost zone
version: 1
name: quorum in two zones
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
sets: {count: 1, elsewhere: 5s, storage: {replicas: 3, write: 2, placement: [0, 0, 1]}}
network: {callTimeout: 1s}
traffic: {order: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {order: {does: [call: shop]}}
services: {shop: {servers: 4, threads: 200, cores: 4, health: {every: 2s, failures: 2}, does: [logic: 5ms, write: 1]}}
faults: [{kind: loseIdc, idc: a, at: 30s}]
budgets: [{id: up, figure: availability, when: {from: 50s, to: 2min}, min: 99%}]
