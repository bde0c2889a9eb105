version: 1
name: utilisation of dead service
defaults: neutral
run: {to: 2min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 2, threads: 20, does: [logic: 20ms]}}
faults: [{kind: loseServers, service: api, at: 10s}]
budgets: [{id: room, figure: utilisation, of: services, max: 60%, when: {during: loseServers}}]
