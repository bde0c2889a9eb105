# An answer says so if a goal that only warns sets its limit.
x-expect:
  - ask: duration
    findings: {kind: limitingWarning, text: "*budgets.fast.severity=off"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 17/s}]}}
requests: {buy: {does: [call: web]}}
services: {web: {threads: 50, does: [wait: 20ms, publish: mail]}}
queues: {mail: {consumers: 9, serviceTime: 180ms}}
faults: [{kind: grayService, service: web, slower: 50, at: 20s, for: 20s}]
budgets: [{id: fast, figure: latency, step: buy, quantile: 90%, max: 800ms, severity: warn}]
