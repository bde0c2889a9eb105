# Expected: pass. The two consumers that are left do 10/s. The peak leaves 900 messages (90 s), which then drain.
version: 1
name: queue absorbs a peak
defaults: neutral
run: {to: 10min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 10min, rate: 3/s}, {from: 1min, to: 4min, rate: 12/s}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
requests: {get: {does: [call: api]}}
services: {api: {servers: 3, threads: 50, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms, publish: jobs]}}
queues: {jobs: {in: [a, b, c], consumers: 3, serviceTime: 200ms}}
budgets: [{id: up, figure: availability, min: 95%}, {id: age, figure: queueAge, max: 3min}]
failures: {survive: [campus/a]}
