version: 1
name: Four busy sets
defaults: neutral
run: {to: 25s}
client: {retries: 0}
traffic: {give: {background: [{rate: 4k/s}]}}
requests: {give: {home: new, does: [call: gift]}}
sets: {count: 4, createTries: 1, health: {open: 2s, ramp: 5s}}
services:
  gift: {shards: sets, servers: 1000, cores: 1, threads: 100, does: [logic: 40ms, write: 1]}
faults:
  - {kind: setDatabaseDown, name: it, set: set-01, at: 10s, for: 10s}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: masked, figure: timeToMask, fault: it, max: 2s}
