# Expected: pass; TCP saves nearly all calls. Without it 99.6 %: 36 % of half of the calls are lost for some 2.5 s, until probes move the route
version: 1
name: sd wan
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
regions: [{id: hq, users: 50%, campuses: [hq-1]}, {id: stores, users: 50%, campuses: [st-1], orders: hq}]
lines:
  - {id: mpls, between: [hq, stores], bandwidth: 1Gbps, delay: 10ms}
  - {id: lte, between: [hq, stores], bandwidth: 100Mbps, delay: 30ms}
routes: [{id: wan, between: [hq, stores], lines: [mpls, lte], quality: {kind: probes}}]
network: {callTimeout: 1s}
traffic: {till: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {till: {does: [call: pos]}}
services: {pos: {servers: 4, threads: 100, cores: 4, does: [logic: 5ms, write: 1]}}
faults: [{kind: degradeLine, line: mpls, loss: 20%, at: 30s}]
budgets: [{id: up, figure: availability, min: 98%}]
