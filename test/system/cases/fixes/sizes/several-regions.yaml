# Advice for servers in several regions says where they are.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.api.servers, notes: includes}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic:
  play: {background: [{from: 0s, to: 3min, rate: 70/s}]}
regions: [{id: us, users: 60%, campuses: [us-1]}, {id: eu, users: 40%, campuses: [eu-1]}]
access: {elsewhere: 20s}
requests:
  play: {does: [call: api]}
services:
  api:
    servers: {us: 3, eu: 2}
    threads: 20
    cores: 1
    start: {takes: 30s}
    does: [logic: {exponential: 40ms}]
faults:
  - {kind: loseIdc, name: us down, idc: us-1, at: 45s, for: 90s}
budgets:
  - {id: up, figure: availability, min: 90%}
