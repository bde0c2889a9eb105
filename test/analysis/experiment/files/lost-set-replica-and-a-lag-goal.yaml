# Expected: pass. The lag of the replica that the gate itself breaks says nothing.
version: 1
name: lost set replica and a lag goal
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
requests: {get: {does: [write: 1]}}
budgets: [{id: up, figure: availability, min: 95%}, {id: lag, figure: lag, max: 2min}]
failures: {survive: [replica]}
