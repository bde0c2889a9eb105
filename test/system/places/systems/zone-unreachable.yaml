# Expected: fail; 74 %: four of six servers, 90 % busy before, can be reached
version: 1
name: zone unreachable
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {page: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 6, threads: 10, queue: 10, cores: 1, health: {every: 2s, failures: 2}, does: [logic: 54ms, read: 1]}
faults: [{kind: cutOffCampus, idc: c, at: 30s}]
budgets: [{id: up, figure: availability, when: {from: 45s, to: 2min}, min: 99%}]
