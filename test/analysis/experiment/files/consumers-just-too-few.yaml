# Expected: no pass. The two consumers that are left get 106 % of what they can do.
version: 1
name: consumers just too few
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
requests: {get: {does: [call: api]}}
services: {api: {servers: 3, threads: 50, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms, publish: jobs]}}
queues: {jobs: {in: [a, b, c], consumers: 3, serviceTime: 212ms}}
budgets: [{id: up, figure: availability, min: 95%}, {id: age, figure: queueAge, max: 1min}]
failures: {survive: [campus/a]}
