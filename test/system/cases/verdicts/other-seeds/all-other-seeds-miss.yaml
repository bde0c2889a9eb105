# If all other seeds miss a goal that one run leaves undecided, the goal is missed, and gets its cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    goals: {up: missed}
    notes: {code: seeds, goals: up}
    causes: {keys: "*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 180s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {query: {background: [{from: 0s, to: 180s, rate: 30/s}]}}
requests: {query: {does: [call: web]}}
services:
  web: {threads: 40, does: [call: ranker], calls: {ranker: {timeout: 500ms, retries: 1}}}
  ranker: {threads: 20, does: [wait: 25ms]}
faults: [{kind: degradeCalls, from: web, to: ranker, loss: 16%, at: 100s, for: 35s}]
budgets: [{id: up, figure: availability, min: 99.9%}]
