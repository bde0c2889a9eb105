# Right: 100 %; buy uses both databases, and has 75 %
version: 1
name: a database for each service
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
traffic: {browse: {background: [{from: 0s, to: 2min, rate: 80/s}]}, buy: {background: [{from: 0s, to: 2min, rate: 20/s}]}}
requests: {browse: {does: [call: catalogue]}, buy: {does: [call: checkout]}}
budgets: [{id: browsing, figure: availability, steps: [browse], min: 99%}]
services: {catalogue: {threads: 50, does: [call: products/get]}, checkout: {threads: 50, does: [call: products/get, call: orders/put]}}
databases: {products: {primary: main-1, reads: {get: [wait: 1ms]}}, orders: {primary: main-2, writes: {put: [wait: 2ms]}}}
faults: [{kind: loseServers, service: orders, at: 30s, for: 30s}]
