# Expected: fail; 0 %
version: 1
name: all zones cut off
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {page: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 6, threads: 50, cores: 1, health: {every: 2s, failures: 2}, does: [logic: 30ms, call: api], calls: {api: {timeout: 2s}}}
  api: {servers: 3, threads: 50, cores: 1, health: {every: 2s, failures: 2}, does: [logic: 15ms]}
faults: [{kind: cutOffCampus, idc: a, at: 30s}, {kind: cutOffCampus, idc: b, at: 30s}, {kind: cutOffCampus, idc: c, at: 30s}]
budgets: [{id: up, figure: availability, when: {from: 45s, to: 2min}, min: 99%}]
