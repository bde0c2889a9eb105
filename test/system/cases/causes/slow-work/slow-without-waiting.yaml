# Calls that take longer than a goal allows without any waiting are its cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: partners.register.serviceTime}
      - {keys: services.kyc.does.1.wait}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {check: {background: [{from: 0s, to: 1min, rate: 15/s}]}}
requests: {check: {does: [call: kyc]}}
services: {kyc: {threads: 50, does: [logic: 1ms, wait: 300ms, call: register]}}
partners: {register: {serviceTime: 350ms}}
budgets: [{id: fast, figure: latency, step: check, clock: service, quantile: 90%, max: 500ms}]
