version: 1
name: blast of lossy carrier
defaults: gala
run: {to: 2min, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
sets: {count: 2}
access: {servers: 18}
requests: {get: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, does: [logic: 20ms]}}
faults: [{kind: congestCarrier, region: sz, carrier: mobile, capacity: 100%, loss: 100%, at: 10s}]
budgets: [{id: blast, figure: blastRadius, of: carriers, max: 10%}]
