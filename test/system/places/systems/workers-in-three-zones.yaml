# Expected: once the queue names its three zones: fail; oldest 15 to 18 s. As written: a note on where the consumers stand
version: 1
name: workers in three zones
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
access: {failover: 1s}
traffic: {upload: {background: [{from: 0s, to: 2min, rate: 50/s}]}}
requests: {upload: {does: [publish: jobs]}}
queues: {jobs: {consumers: {all: 9}, serviceTime: 144ms}}
faults: [{kind: loseIdc, idc: c, at: 30s}]
budgets: [{id: soon, figure: queueAge, queue: jobs, max: 5s}]
