# Expected: fail; 23 % late: eu's messages of 55 s cannot reach the one queue in us
version: 1
name: central queue
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: us, users: 50%, campuses: [us-1]}, {id: eu, users: 50%, campuses: [eu-1]}]
lines: [{id: atlantic, between: [us, eu], bandwidth: 1Gbps, delay: 45ms}]
traffic: {pay: {background: [{from: 0s, to: 2min, rate: 50/s}]}}
requests: {pay: {does: [write: 1, publish: fraud]}}
queues: {fraud: {consumers: {all: 20}, serviceTime: 10ms, allowedLag: 5s}}
faults: [{kind: partitionRegions, between: [us, eu], at: 30s, for: 60s}]
budgets: [{id: soon, figure: lateRecords, of: fraud, max: 5%}]
