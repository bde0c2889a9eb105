# Expected: as written, pass with a note on what lines carry; fail with about 50 % once the file gives the read across the line 100 kB
version: 1
name: thin backup line
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: hq, users: 50%, campuses: [hq-1]}, {id: clinic, users: 50%, campuses: [cl-1], orders: hq}]
lines:
  - {id: fibre, between: [hq, clinic], bandwidth: 1Gbps, delay: 10ms}
  - {id: dsl, between: [hq, clinic], bandwidth: 20Mbps, delay: 25ms}
network: {callTimeout: 1s}
traffic: {scan: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {scan: {bytes: {up: 1kB, down: 100kB}, does: [call: viewer]}}
services: {viewer: {servers: {hq: 2, clinic: 2}, threads: 100, cores: 4, does: [logic: 5ms, read: 1]}}
faults: [{kind: cutLine, line: fibre, at: 30s}]
budgets: [{id: up, figure: availability, regions: [clinic], when: {from: 40s, to: 2min}, min: 95%}]
