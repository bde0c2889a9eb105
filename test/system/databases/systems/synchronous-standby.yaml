# Right: 55 %. After the cut of 30 s, TCP's next try comes at 53 s
version: 1
name: synchronous standby
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: zurich, users: 50%, campuses: [zh-1]}, {id: geneva, users: 50%, campuses: [ge-1]}]
lines: [{id: fibre, between: [zurich, geneva], bandwidth: 1Gbps, delay: 3ms}]
traffic: {pay: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {pay: {does: [call: bank]}}
faults: [{kind: cutLine, line: fibre, at: 30s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
services: {bank: {servers: 4, threads: 200, cores: 4, does: [logic: 5ms, call: db/put], calls: {db: {timeout: 1s}}}}
databases: {db: {primary: zh-1, replicas: [{in: ge-1, sync: true}], writes: {put: [wait: 2ms]}}}
