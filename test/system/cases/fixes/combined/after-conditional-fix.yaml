# The search goes on from a fix with a condition, if another fault needs another fix.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: services.gw.calls.auth.timeout, hasCondition: true, meets: up}

version: 1
name: small
defaults: neutral
run: {to: 5min}
client: {timeout: {wifi: 10s, cellular: 10s}, retries: 0}
traffic: {balance: {background: [{from: 0s, to: 5min, rate: 10/s}]}, transfer: {background: [{from: 0s, to: 5min, rate: 3/s}]}}
requests: {balance: {does: [call: gw/balance]}, transfer: {does: [call: gw/transfer]}}
services:
  gw:
    servers: 1
    threads: 11
    queue: 50
    does: {balance: [call: auth, read: 1], transfer: [call: auth, call: fraud]}
    calls: {auth: {timeout: 500ms}, fraud: {timeout: 6s}}
  auth: {threads: 20, does: [logic: 4ms]}
partners: {fraud: {serviceTime: 200ms}}
faults:
  - {kind: grayPartner, partner: fraud, delay: 5s, at: 1min, for: 45s}
  - {kind: grayService, service: auth, delay: 600ms, at: 3min, for: 20s}
budgets:
  - {id: up, figure: availability, min: 99.5%}
  - {id: fast, figure: latency, step: balance, max: 1s}
