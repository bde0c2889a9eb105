# A slow failover to another data centre is made faster.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: sets.elsewhere}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b]}]
sets: {elsewhere: 40s}
traffic: {feed: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {feed: {does: [read: 1]}}
faults: [{kind: loseIdc, idc: eu-a, at: 30s, for: 2min}]
budgets: [{id: up, figure: availability, min: 99%}]
