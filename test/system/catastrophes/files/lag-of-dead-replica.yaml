version: 1
name: lag of dead replica
defaults: neutral
run: {to: 2min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [call: db/save]}}
databases: {db: {replicas: [{in: main-2}], writes: {save: [wait: 5ms]}}}
faults: [{kind: loseServers, service: db, replica: 1, at: 10s}]
budgets: [{id: lag, figure: lag, max: 5s}]
