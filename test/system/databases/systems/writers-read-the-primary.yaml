# Right: pass; under 0.1 % stale: after a write the user reads the primary; others read replicas 1 s behind
version: 1
name: writers read the primary
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
databases: {db: {replicas: [{in: main-2, lag: 1s}, {in: main-3, lag: 1s}], reads: {get: [wait: 1ms]}, writes: {put: [wait: 2ms]}}}
services: {web: {threads: 50, does: [{call: db/get, from: replica}]}}
traffic: {save: {background: [{from: 0s, to: 2min, rate: 30/s}]}, browse: {background: [{from: 0s, to: 2min, rate: 60/s}]}}
requests:
  save: {does: [call: db/put], then: [{request: show, share: 100%, after: 100ms}]}
  show: {does: [call: db/get]}
  browse: {does: [call: web]}
budgets: [{id: fresh, figure: staleReads, max: 2%}]
