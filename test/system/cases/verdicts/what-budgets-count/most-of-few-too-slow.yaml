# A latency goal is missed if most of a few requests are too slow.
x-expect:
  - ask: run
    search: none
    verdict: missed
    goals: {soon: missed}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {report: {background: [{from: 0s, to: 60s, rate: 1/s}]}}
requests: {report: {does: [call: db]}}
services: {db: {threads: 20, does: [wait: 2s]}}
budgets: [{id: soon, figure: latency, step: report, quantile: 90%, max: 1s}]
