# The published defaults of a service's health checks count as guesses.
x-expect:
  - ask: guesses
    findings: {kind: limit, text: "*services.web.health.failures*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s}
client: {retries: 0}
traffic: {status: {background: [{from: 0s, to: 60s, rate: 20/s}]}, file: {background: [{from: 0s, to: 60s, rate: 1/s}]}}
requests: {status: {does: [call: web/status]}, file: {does: [call: web/file]}}
services:
  web: {threads: 9, health: {every: 5s, needs: idp, whenMore: askNone}, does: {status: [logic: 1ms], file: [call: idp]}}
partners: {idp: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: idp, failures: 100%, at: 10s, for: 20s}]
budgets: [{id: up, figure: availability, steps: [status], min: 99.9%}]
