# Right: 6 x (90 + 3 + 1) + 6 = 570 ms
version: 1
name: chatty overseas
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: us, users: 50%, campuses: [us-1]}, {id: eu, users: 50%, campuses: [eu-1], orders: us}]
lines: [{id: atlantic, between: [us, eu], bandwidth: 1Gbps, delay: 45ms}]
traffic: {page: {background: [{from: 0s, to: 2min, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
budgets: [{id: fast, figure: latency, step: page, clock: service, quantile: 50%, regions: [eu], max: 300ms}]
services: {web: {servers: 4, threads: 200, cores: 4, does: [logic: 5ms, {call: db/get, times: 6}], calls: {db: {timeout: 1s}}}}
databases: {db: {primary: us-1, reads: {get: [wait: 1ms]}}}
