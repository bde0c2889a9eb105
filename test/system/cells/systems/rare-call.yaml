version: 1
defaults: neutral
run: {from: 2026-11-27 20:00, to: 3min}
traffic: {buy: {background: [{from: 0s, to: 3min, rate: 100/s}]}}
name: rare-call
requests: {buy: {does: [call: shop]}}
services:
  shop: {servers: 2, cores: 2, threads: 25, does: [logic: 5ms, {call: payment, times: 0.03}]}
  payment: {servers: 1, cores: 2, threads: 25, does: [logic: 5ms]}
client: {retries: 1}
faults: [{kind: loseServers, service: payment, at: 30s, for: 1min}]
budgets: [{id: answered, figure: availability, min: 99.9%}]
