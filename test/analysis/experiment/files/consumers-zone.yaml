# Expected: no pass: the consumers only call the servers in main-3.
version: 1
name: gate consumers zone
defaults: neutral
run: {to: 70s}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 6/s}]}}
requests: {get: {does: [publish: jobs]}}
queues: {jobs: {in: [main-3], consumers: 20, calls: api}}
services: {api: {servers: 6, routing: sameZone, threads: 1, health: {every: 2s}, does: [logic: 250ms]}}
budgets: [{id: age, figure: queueAge, max: 3s}]
failures: {survive: [server/api/down]}
