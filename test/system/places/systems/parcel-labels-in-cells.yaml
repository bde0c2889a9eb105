# Expected: pass; nearly 100 %: a new label goes to another cell
version: 1
name: parcel labels in cells
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 4}
traffic: {label: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {label: {home: new, does: [logic: 5ms, write: 1]}}
faults: [{kind: setDatabaseDown, set: set-01, at: 30s, for: 60s}]
budgets: [{id: up, figure: availability, min: 99%}]
