version: 1
name: blast of late sets
defaults: neutral
run: {to: 2min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [write: 1]}}
faults: [{kind: graySet, set: set-00, delay: 30s, at: 10s}]
budgets: [{id: blast, figure: blastRadius, max: 25%}]
