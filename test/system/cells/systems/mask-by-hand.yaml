version: 1
name: mask by hand
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 4, createTries: 1, health: {maskedMax: 0%}}
traffic: {label: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {label: {home: new, does: [logic: 5ms, write: 1]}}
faults: [{kind: setDatabaseDown, set: set-01, at: 30s, for: 60s}]
actions: [{set: sets.masked, to: set-01, at: 5s}]
budgets: [{id: up, figure: availability, min: 99%}]
