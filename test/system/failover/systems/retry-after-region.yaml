# Users move after 10 s, and their first retry comes after 15 s, so no request is lost.
version: 1
name: Retry after a lost region
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:03"}
regions:
  - {id: east, users: 50%, campuses: [east-1]}
  - {id: west, users: 50%, campuses: [west-1]}
access: {elsewhere: 10s}
traffic: {visit: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {visit: {does: [call: web], timeout: 15s, retries: 3}}
services: {web: {servers: {east: 2, west: 2}, threads: 25, does: [logic: 10ms]}}
faults: [{kind: loseRegion, region: east, at: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
