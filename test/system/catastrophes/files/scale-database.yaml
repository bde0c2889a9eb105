version: 1
name: scale database
defaults: neutral
run: {to: 1min, scale: 1/10}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 100/s}]}}
requests: {get: {does: [call: db/find]}}
databases: {db: {cores: 16, reads: {find: [logic: 20ms]}}}
budgets: [{id: fast, figure: latency, step: get, clock: service, max: 100ms}]
