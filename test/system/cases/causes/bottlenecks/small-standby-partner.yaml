# A standby that is too small is a cause, too.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: partners.spare.connections}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {sms: {background: [{from: 0s, to: 1min, rate: 30/s}]}}
requests: {sms: {does: [call: app]}}
services:
  app:
    threads: 200
    does: [logic: 5ms, call: main]
    calls: {main: {timeout: 1s, whenFailed: {call: spare}}, spare: {timeout: 2s}}
partners: {main: {serviceTime: 150ms}, spare: {serviceTime: 400ms, connections: 6}}
faults: [{kind: grayPartner, partner: main, silent: 100%, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
