# Expected: fail; 0 %: the only session store is in the zone that is lost
version: 1
name: one redis in a zone
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {page: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 6, threads: 50, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms, call: redis], calls: {redis: {timeout: 200ms}}}
  redis: {servers: 1, threads: none, cores: 1, health: {every: 2s, failures: 2}, does: [logic: 0.2ms]}
faults: [{kind: loseIdc, idc: b, at: 30s}]
budgets: [{id: up, figure: availability, when: {from: 45s, to: 2min}, min: 99%}]
