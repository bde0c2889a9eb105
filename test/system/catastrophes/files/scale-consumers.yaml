version: 1
name: scale consumers
defaults: neutral
run: {to: 1min, scale: 1/8}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1min, rate: 50/s}, {from: 10s, to: 30s, rate: 250/s}]}}
requests: {get: {does: [publish: jobs]}}
queues: {jobs: {consumers: 4, calls: api}}
services: {api: {servers: 100, threads: 20, does: [wait: 20ms]}}
budgets: [{id: age, figure: queueAge, max: 5s}]
