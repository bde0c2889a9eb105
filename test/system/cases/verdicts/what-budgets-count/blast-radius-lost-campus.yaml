# A lost campus, and a database that answers too late, are within the blast radius.
# Variant: lost campus.
x-expect:
  - ask: run
    search: none
    verdict: missed
    result: {goals: {first: {value: 0.5}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b]}]
traffic: {view: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {view: {does: [read: 1]}}
budgets: [{id: radius, figure: blastRadius, max: 10%}]
sets: {count: 2}
faults: [{kind: loseIdc, idc: b, at: 20s, for: 20s}]
