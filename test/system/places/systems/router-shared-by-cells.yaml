# Expected: fail; 24 %: 40 threads / (0.25 x 5 s) x 0.75 of 100/s
version: 1
name: router shared by cells
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 4}
network: {callTimeout: 5s}
traffic: {page: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {page: {does: [call: router]}}
services: {router: {servers: 2, threads: 20, queue: 20, cores: 4, does: [logic: 2ms, read: 1]}}
faults: [{kind: setDatabaseDown, set: set-00, hangs: true, at: 30s, for: 60s}]
budgets: [{id: blast, figure: availability, when: {from: 35s, to: 85s}, min: 65%}]
