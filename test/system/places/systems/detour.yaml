# Expected: pass; median 2 x (110 + 40) + 9 = 309 ms, all answered
version: 1
name: detour
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions:
  - {id: fra, users: 40%, campuses: [fra-1]}
  - {id: nyc, users: 30%, campuses: [nyc-1], orders: fra}
  - {id: sin, users: 30%, campuses: [sin-1], orders: fra}
lines:
  - {id: atlantic, between: [fra, nyc], bandwidth: 1Gbps, delay: 40ms}
  - {id: asia, between: [fra, sin], bandwidth: 1Gbps, delay: 80ms}
  - {id: pacific, between: [nyc, sin], bandwidth: 1Gbps, delay: 110ms}
traffic: {trade: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {trade: {does: [call: desk]}}
services: {desk: {servers: {fra: 2, nyc: 2, sin: 2}, threads: 100, cores: 4, does: [logic: 5ms, write: 1]}}
faults: [{kind: cutLine, line: asia, at: 30s}]
budgets: [{id: fast, figure: latency, step: trade, clock: service, quantile: 50%, regions: [sin], when: {from: 45s, to: 2min}, max: 400ms}]
