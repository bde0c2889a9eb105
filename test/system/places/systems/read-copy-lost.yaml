# Expected: fail; at most 80 %: two copies answer 80/s of 100/s
version: 1
name: read copy lost
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 1, storage: {replicas: 3, write: 1, reads: 120/s}}
network: {callTimeout: 1s}
traffic: {report: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {report: {does: [call: web]}}
services: {web: {servers: 2, threads: 100, cores: 4, does: [logic: 5ms, read: 1]}}
faults: [{kind: crashReplica, set: set-00, replica: 2, at: 30s}]
budgets: [{id: up, figure: availability, when: {from: 45s, to: 2min}, min: 95%}]
