# Expected: fail; median 550 to 570 ms: six queries in a row over the ocean
version: 1
name: chatty overseas
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: us, users: 50%, campuses: [us-1]}, {id: eu, users: 50%, campuses: [eu-1], orders: us}]
lines: [{id: atlantic, between: [us, eu], bandwidth: 1Gbps, delay: 45ms}]
traffic: {page: {background: [{from: 0s, to: 2min, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: {us: 2, eu: 2}, threads: 100, cores: 4, does: [logic: 5ms, read: 1, read: 1, read: 1, read: 1, read: 1, read: 1]}
budgets: [{id: fast, figure: latency, step: page, clock: service, quantile: 50%, regions: [eu], max: 300ms}]
