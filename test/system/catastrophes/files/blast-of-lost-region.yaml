version: 1
name: blast of lost region
defaults: neutral
run: {to: 2min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, does: [logic: 20ms]}}
faults: [{kind: loseRegion, region: main, at: 10s}]
budgets: [{id: blast, figure: blastRadius, of: clusters, max: 10%}]
