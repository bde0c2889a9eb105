# Expected: fail. One cell is 25 %, but the loss of the shared database affects all four.
version: 1
name: blast radius of a shared database
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}

client: {retries: 0}
sets: {count: 4, health: {window: 5s}}
traffic: {edit: {background: [{rate: 40/s}]}}
requests: {edit: {does: [call: app], timeout: 3s}}
services:
  app: {shards: sets, servers: 8, threads: 40, cores: 1, does: [logic: 15ms, call: db/save], calls: {db: {pool: 8, whenFull: wait, timeout: 1s}}}
databases:
  db: {cores: 2, writes: {save: [logic: 3ms, wait: 3ms]}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: one-cell, figure: blastRadius, max: 25%}
failures: {contain: [cell/*/down, database/db/down]}
