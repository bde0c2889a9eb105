# Expected: pass. A lost server does not slow the rare request.
version: 1
name: rare request that stays fast
defaults: neutral
run: {to: 5min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 5min, rate: 10/s}]}, pay: {background: [{from: 0s, to: 5min, rate: 0.8/s}]}}
requests: {get: {does: [call: api]}, pay: {does: [call: api]}}
services: {api: {servers: 3, threads: 50, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms]}}
budgets: [{id: up, figure: availability, min: 95%}, {id: fast, figure: latency, step: pay, max: 1s}]
failures: {survive: [server]}
