# Expected: pass. Two consumers are left, and are 90 % busy.
version: 1
name: consumers nearly full
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
requests: {get: {does: [call: api]}}
services: {api: {servers: 3, threads: 50, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms, publish: jobs]}}
queues: {jobs: {in: [a, b, c], consumers: 3, serviceTime: 180ms}}
budgets: [{id: up, figure: availability, min: 95%}, {id: age, figure: queueAge, max: 1min}]
failures: {survive: [campus/a]}
