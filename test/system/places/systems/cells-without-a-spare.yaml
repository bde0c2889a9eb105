# Expected: fail; at most 80 %: two cells commit 80/s of 100/s
version: 1
name: cells without a spare
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 3, storage: {commits: 40/s}}
network: {callTimeout: 1s}
traffic: {bet: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {bet: {home: new, does: [logic: 2ms, write: 1]}}
faults: [{kind: setDatabaseDown, set: set-01, at: 30s}]
budgets: [{id: up, figure: availability, when: {from: 40s, to: 2min}, min: 95%}]
