# Expected: fail; 87 %: the login service runs only in us; eu cannot reach it for 30 s, and the route needs 1.5 s
version: 1
name: central login
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: us, users: 50%, campuses: [us-1]}, {id: eu, users: 50%, campuses: [eu-1]}]
lines: [{id: atlantic, between: [us, eu], bandwidth: 1Gbps, delay: 45ms}]
traffic: {page: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: {us: 2, eu: 2}, threads: 100, cores: 4, does: [logic: 5ms, call: login], calls: {login: {timeout: 1s}}}
  login: {servers: {us: 2}, threads: 100, cores: 4, does: [logic: 2ms]}
faults: [{kind: partitionRegions, between: [us, eu], at: 30s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
