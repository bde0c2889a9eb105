# Expected: fail; 75 %: nothing is committed during the cut, so no replica needs a recovery
version: 1
name: synchronous standby
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: zurich, users: 50%, campuses: [zh-1]}, {id: geneva, users: 50%, campuses: [ge-1]}]
lines: [{id: fibre, between: [zurich, geneva], bandwidth: 1Gbps, delay: 3ms}]
sets: {count: 2, storage: {replicas: 2, write: 2, placement: [0, 0], regions: [0, 1]}}
network: {callTimeout: 1s}
traffic: {pay: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {pay: {does: [call: bank]}}
services: {bank: {servers: 4, threads: 100, cores: 4, does: [logic: 5ms, write: 1]}}
faults: [{kind: cutLine, line: fibre, at: 30s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
