# A goal that three seeds meet by far, and other seeds miss, gets a fix.
x-expect:
  - ask: cure
    verdict: missed
    notes: {code: chance}
    fixes:
      first: {set: {services.web.servers: 3}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 60/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 2, cores: 1, threads: 20, does: [logic: {exponential: 26ms}]}}
budgets: [{id: fast, figure: latency, step: get, max: 740ms}]
