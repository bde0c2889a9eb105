version: 1
name: drain a cell
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 4}
traffic: {meeting: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {meeting: {home: new, does: [call: cell]}}
services: {cell: {shards: sets, servers: 8, threads: 50, cores: 4, does: [logic: 10ms, write: 1]}}
faults: [{kind: grayService, service: cell, shards: 1, failures: 100%, at: 30s}]
actions: [{set: sets.masked, to: set-00, at: 45s}]
budgets: [{id: up, figure: availability, when: {from: 50s, to: 2min}, min: 99%}]
