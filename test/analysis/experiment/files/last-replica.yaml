# Expected: no pass: without replica 1, each write waits for the other region.
version: 1
name: gate last replica
defaults: neutral
run: {to: 70s}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
regions: [{id: us, users: 50%, campuses: [us-a, us-b]}, {id: eu, users: 50%, campuses: [eu-a, eu-b]}]
requests: {get: {does: [write: 1]}}
sets: {storage: {placement: [0, 1, 0], regions: [0, 0, 1]}}
budgets: [{id: fast, figure: latency, step: get, clock: service, quantile: 90%, max: 20ms}]
failures: {survive: [replica]}
