# Right: 7 ms
version: 1
name: read copy overseas
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: us, users: 50%, campuses: [us-1, us-2]}, {id: eu, users: 50%, campuses: [eu-1], orders: us}]
lines: [{id: atlantic, between: [us, eu], bandwidth: 1Gbps, delay: 45ms}]
traffic: {view: {background: [{from: 0s, to: 2min, rate: 90/s}]}, edit: {background: [{from: 0s, to: 2min, rate: 10/s}]}}
requests: {view: {does: [call: wiki/view]}, edit: {does: [call: wiki/edit]}}
budgets: [{id: fast, figure: latency, step: view, clock: service, quantile: 50%, regions: [eu], max: 30ms}]
services: {wiki: {servers: 4, threads: 200, cores: 4, does: {view: [logic: 5ms, {call: db/get, from: nearest}], edit: [logic: 5ms, call: db/put]}, calls: {db: {timeout: 1s}}}}
databases: {db: {primary: us-1, replicas: [{in: us-2, sync: true}, {in: eu-1}], reads: {get: [wait: 1ms]}, writes: {put: [wait: 2ms]}}}
