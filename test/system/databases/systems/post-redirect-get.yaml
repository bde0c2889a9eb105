# Right: fail; 2/3 of 6,000 users miss their own change: two of three copies are 1 s behind
version: 1
name: post redirect get
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
databases: {db: {replicas: [{in: main-2, lag: 1s}, {in: main-3, lag: 1s}], reads: {get: [wait: 1ms]}, writes: {put: [wait: 2ms]}}}
traffic: {save: {background: [{from: 0s, to: 2min, rate: 50/s}]}}
requests:
  save: {does: [call: web/save], then: [{request: show, share: 100%, after: 100ms}]}
  show: {does: [call: web/show]}
services: {web: {servers: 3, choose: random, threads: 50, cores: 4, does: {save: [logic: 5ms, call: db/put], show: [logic: 5ms, {call: db/get, from: nearest}]}}}
budgets: [{id: own-writes, figure: count, of: staleness.staleReads, max: 60}]
