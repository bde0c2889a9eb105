# A setting that meets a goal in the fault, but degrades answers on all other days, is no advice.
x-expect:
  - ask: settings
    findings: {kind: tried, text: "*when there is no fault*"}
    fixes: []

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s}
traffic: {search: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {search: {does: [call: meta]}}
services: {meta: {threads: 200, does: [call: fares], calls: {fares: {timeout: 3s, whenFailed: goOn}}}}
partners: {fares: {serviceTime: {exponential: 300ms}}}
faults: [{kind: grayPartner, partner: fares, delay: 5s, at: 10s, for: 20s}]
budgets: [{id: fast, figure: latency, step: search, quantile: 0.9, max: 1s, clock: service}]
