version: 1
name: pods with own servers
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 4}
network: {callTimeout: 5s}
traffic: {page: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {page: {does: [call: pod]}}
services: {pod: {shards: sets, servers: 4, threads: 10, queue: 10, cores: 4, does: [logic: 10ms, read: 1]}}
faults: [{kind: setDatabaseDown, set: set-00, hangs: true, at: 30s, for: 60s}]
budgets: [{id: blast, figure: availability, when: {from: 35s, to: 85s}, min: 65%}]
