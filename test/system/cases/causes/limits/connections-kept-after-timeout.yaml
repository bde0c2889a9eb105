# A connection limit above all pools is explained by the calls that time out.
x-expect:
  - ask: run
    search: causes
    verdict: noGoals
    causes: {keys: services.pg.maxConnections}
    notes: {code: why, text: "*keeps its connection*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {retries: 0, timeout: {wifi: 8s, cellular: 8s}}
traffic: {view: {background: [{from: 0s, to: 4min, rate: 40/s}]}, enter: {background: [{from: 0s, to: 4min, rate: 8/s}]}}
requests: {view: {does: [call: portal/view]}, enter: {does: [call: portal/enter]}}
services:
  portal: {servers: 2, threads: 40, does: {view: [call: pg/read], enter: [call: pg/write]}, calls: {pg: {pool: 10, whenFull: wait, timeout: 5s}}}
  pg: {is: database, threads: none, cores: 4, maxConnections: 97, does: {read: [logic: 4ms], write: [logic: 10ms]}}
faults: [{kind: lockTable, service: pg, work: write, at: 2min, for: 25s}]
