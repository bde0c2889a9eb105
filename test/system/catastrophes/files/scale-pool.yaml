version: 1
name: scale pool
defaults: neutral
run: {to: 1min, scale: 1/10}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 250/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 1, threads: none, does: [call: bank], calls: {bank: {pool: 3, whenFull: fail, timeout: 1s}}}}
partners: {bank: {serviceTime: 10ms, limit: 10k/s}}
budgets: [{id: up, figure: availability, min: 95%}]
