# No timeout is advised that is as short as the usual response time, although a standby hides its failures.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {set: {services.api.calls.primary.timeout: 1s}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic: {translate: {background: [{from: 0s, to: 4min, rate: 20/s}]}}
requests: {translate: {does: [{call: api}]}}
services:
  api:
    servers: 2
    threads: 50
    does: [{logic: 5ms}, {call: primary}]
    calls: {primary: {timeout: 2s, whenFailed: {call: backup}}, backup: {timeout: 3s}}
partners: {primary: {serviceTime: 500ms}, backup: {serviceTime: 700ms}}
faults: [{kind: grayPartner, partner: primary, silent: 100%, at: 1min, for: 80s}]
budgets: [{id: fast, figure: latency, step: translate, max: 2s}]
