# No answer is greener than the run.
x-expect:
  - ask: why
    verdict: met
    notes: {code: saturated}
    tone: warn
  - ask: cure
    verdict: met
    notes: {code: saturated}
    tone: warn
  - ask: duration
    findings: {kind: caveat, text: "*db was saturated*"}
    tone: warn
  - ask: plan
    findings: {kind: caveat, text: "*db was saturated*"}
    tone: warn

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {view: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {view: {does: [call: web]}}
services:
  web: {threads: 400, does: [call: db], calls: {db: {timeout: 1s, retries: 2, whenFailed: goOn, cache: {hit: 90%, entries: 2000}}}}
  db: {threads: 50, cores: 1, does: [logic: 40ms]}
faults: [{kind: loseCallCache, service: web, at: 10s, for: 5s}]
budgets: [{id: up, figure: availability, min: 95%}]
