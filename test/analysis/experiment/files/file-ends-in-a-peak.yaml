# Expected: pass. The backlog of the last minute has nothing to do with the lost server.
version: 1
name: file ends in a peak
defaults: neutral
run: {to: 5min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 5min, rate: 4/s}], rounds: [{name: rush, at: 4min, frames: [{after: 0s, rate: 10/s}, {after: 1min, rate: 10/s}]}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 3, threads: 50, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms, publish: jobs]}}
queues: {jobs: {consumers: 2, serviceTime: 200ms}}
budgets: [{id: up, figure: availability, min: 95%}, {id: age, figure: queueAge, max: 3min}]
failures: {survive: [server/api/down]}
