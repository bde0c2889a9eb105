# A fix for closed clients shows their failures, beside a goal on the rate of answers.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.api.choose, fewer: unanswered}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic: {vu: {closed: {clients: 40, think: 300ms}}}
requests: {vu: {timeout: 2s, does: [call: api]}}
services: {api: {servers: 3, threads: 10, cores: 1, does: [logic: {exponential: 22ms}]}}
faults: [{kind: grayService, service: api, servers: 1, silent: 100%, at: 1min, for: 1min}]
budgets:
  - {id: rate, figure: goodput, min: 90/s, slices: {each: 10s}}
  - {id: errors, figure: failed, max: 1%}
