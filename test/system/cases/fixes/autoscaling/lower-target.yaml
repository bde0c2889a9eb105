# A lost campus blames no database that nothing uses, and its idle servers call for a lower scaling target.
x-expect:
  - ask: why
    verdict: missed
    causes:
      only: [{keys: faults.loseIdc.off, changes: 1}, {keys: services.web.start.takes, changes: 1}]
  - ask: cure
    verdict: missed
    fixes: {set: {services.web.scaling.target: 60%}, notes: cost}

version: 1
name: whole
defaults: neutral
run: {from: 2026-11-27 10:00, to: 3min}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {page: {background: [{from: 0s, to: 3min, rate: 90/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 3, threads: 40, cores: 1, start: {takes: 45s}, scaling: {min: 3, max: 6, target: 80%}, does: [logic: {exponential: 24ms}]}
faults: [{kind: loseIdc, idc: b, at: 50s, for: 90s}]
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: page, max: 1500ms}
