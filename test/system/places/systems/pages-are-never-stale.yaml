# Expected: no verdict, with the advice to use an item or a database
version: 1
name: pages are never stale
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 1, storage: {replicas: 3, write: 1, asyncLag: 1s, readFallback: none}}
traffic: {save: {background: [{from: 0s, to: 2min, rate: 50/s}]}}
requests:
  save: {does: [call: web/save], then: [{request: show, share: 100%, after: 100ms}]}
  show: {does: [call: web/show]}
services: {web: {servers: 2, threads: 50, cores: 4, does: {save: [logic: 5ms, write: 1], show: [logic: 5ms, read: 1]}}}
budgets: [{id: own-writes, figure: staleReads, max: 1%}]
