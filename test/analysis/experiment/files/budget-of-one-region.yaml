# Expected: no pass: a lost server in eu misses the budget.
version: 1
name: gate budget of one region
defaults: neutral
run: {to: 70s}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 6/s}]}}
regions: [{id: us, users: 50%, campuses: [us-a, us-b]}, {id: eu, users: 50%, campuses: [eu-a, eu-b]}]
requests: {get: {does: [call: api]}}
services: {api: {servers: {us: 2, eu: 2}, threads: 1, health: {every: 2s}, does: [logic: 250ms]}}
budgets: [{id: fast, figure: latency, step: get, regions: [eu], clock: service, quantile: 80%, max: 450ms}]
failures: {survive: [server/api/down]}
