version: 1
name: one-server-at-scale
defaults: neutral
run: {from: 2026-11-27 20:00, to: 90s, scale: 1/10}
traffic: {buy: {background: [{from: 0s, to: 90s, rate: 2k/s}]}}
client: {retries: 0}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 100, cores: 2, threads: 25, does: [logic: 5ms]}}
faults: [{kind: loseServers, service: shop, servers: 1, at: 30s, for: 20s}]
budgets: [{id: answered, figure: availability, min: 99.5%}]
