# Expected: pass; over 99 %: the cell hangs, and is masked after 1.5 s
version: 1
name: api before cells
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 4}
network: {callTimeout: 1s}
traffic: {checkout: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {checkout: {home: new, does: [call: api]}}
services: {api: {servers: 2, threads: 50, cores: 4, does: [logic: 5ms, write: 1]}}
faults: [{kind: setDatabaseDown, set: set-01, hangs: true, at: 30s, for: 60s}]
budgets: [{id: up, figure: availability, min: 98%}]
