version: 1
name: last seconds unseen
defaults: neutral
run: {to: 67s}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [write: 1]}}
faults: [{kind: crashReplica, set: set-00, replica: 2, at: 60s}]
budgets: [{id: lag, figure: lag, max: 5s}]
