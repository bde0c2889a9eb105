# A slow failover of users to another region is made faster.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: access.elsewhere}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
regions: [{id: eu, users: 60%, campuses: [eu-1]}, {id: us, users: 40%, campuses: [us-1]}]
access: {elsewhere: 60s}
traffic: {play: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {play: {does: [call: api]}}
services: {api: {servers: {eu: 3, us: 3}, threads: 8, does: [logic: 20ms]}}
faults: [{kind: loseIdc, idc: eu-1, at: 30s, for: 2min}]
budgets: [{id: up, figure: availability, min: 95%}]
