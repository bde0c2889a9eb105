# Expected: pass; 98.1 %: half of the users lose 4.5 s of 120 s
version: 1
name: branches backup line
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: hq, users: 50%, campuses: [hq-1]}, {id: branch, users: 50%, campuses: [br-1], orders: hq}]
lines:
  - {id: mpls, between: [hq, branch], bandwidth: 1Gbps, delay: 10ms}
  - {id: vpn, between: [hq, branch], bandwidth: 100Mbps, delay: 25ms}
routes: [{id: wan, between: [hq, branch], lines: [mpls, vpn], hello: {every: 1s, dead: 4}, switchTime: 1s}]
network: {callTimeout: 1s}
traffic: {book: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {book: {does: [call: teller]}}
services: {teller: {servers: {hq: 2, branch: 2}, threads: 100, cores: 4, does: [logic: 5ms, write: 1]}}
faults: [{kind: cutLine, line: mpls, at: 30s, for: 60s}]
budgets: [{id: up, figure: availability, min: 97%}]
