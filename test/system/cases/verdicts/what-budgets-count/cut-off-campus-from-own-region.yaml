# A campus that is cut off from a region whose users never call it is outside the blast radius.
# Variant: from own region.
x-expect:
  - ask: run
    search: none
    verdict: missed
    result: {goals: {first: {value: 0.25}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
regions: [{id: eu, users: 90%, campuses: [a, b]}, {id: us, users: 10%, campuses: [c, d]}]
traffic: {view: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {view: {does: [read: 1]}}
sets: {count: 4}
faults: [{kind: cutOffCampus, idc: b, regions: [eu], at: 20s, for: 20s}]
budgets: [{id: radius, figure: blastRadius, max: 10%}]
