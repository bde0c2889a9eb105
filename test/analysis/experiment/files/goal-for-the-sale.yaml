# Expected: fail. Without the local replica, Europe's five reads cross the ocean: 5 x 90 ms = 470 ms during the sale, against 200 ms.
version: 1
name: gate and a goal for the sale
defaults: neutral
run: {from: 2027-03-01 10:00, to: 4min}
client: {retries: 0}
regions: [{id: us, users: 50%, campuses: [us-a]}, {id: eu, users: 50%, campuses: [eu-a]}]
lines: [{id: atlantic, between: [us, eu], bandwidth: 1Gbps, delay: 45ms}]
traffic:
  page: {rounds: [{name: sale, at: 0s, frames: [{after: 0s, rate: 20/s}, {after: 4min, rate: 20/s}]}]}
requests: {page: {does: [call: web]}}
services:
  web: {servers: {us: 2, eu: 2}, threads: 100, cores: 2, does: [logic: 5ms, {call: db/get, from: nearest, times: 5}], calls: {db: {pool: 10, whenFull: wait, timeout: 1s}}}
databases:
  db: {primary: us-a, replicas: [{in: eu-a}], cores: 4, reads: {get: [logic: 2ms]}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: page, clock: service, quantile: 90%, max: 200ms, when: {phase: sale}}
failures: {survive: [replica]}
