# Expected: no pass. Nothing ends a call to the frozen server, so its messages stay stuck. With `visibilityTimeout` (and without "all"): pass.
version: 1
name: consumers call a hanging server
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
requests: {get: {does: [publish: jobs]}}
services: {worker: {servers: 3, threads: 20, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 20ms]}}
queues: {jobs: {consumers: 30, calls: worker}}
budgets: [{id: up, figure: availability, min: 95%}, {id: age, figure: queueAge, max: 2min}, {id: all, figure: wrongRecords, of: jobs, max: 0}]
failures: {survive: [server]}
