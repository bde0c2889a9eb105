# Expected: pass. A replica has no lag while it is down, and the other one follows.
version: 1
name: lost replica and a lag goal
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
requests: {get: {does: [call: db/put]}}
databases: {db: {primary: a, replicas: [{in: b}, {in: c}], writes: {put: [wait: 5ms]}}}
faults: [{kind: loseServers, service: db, replica: 1, at: 1min}]
budgets: [{id: up, figure: availability, min: 95%}, {id: lag, figure: lag, max: 2min}]
failures: {survive: [replica]}
