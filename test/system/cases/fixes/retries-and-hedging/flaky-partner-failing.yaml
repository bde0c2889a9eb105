# Retries are advised on the condition that they do not add to the failures.
# Variant: failing.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      keys: services.app.calls.bank.retries
      hasCondition: true
      seeds: {up: {met: 1.., missed: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {pay: {does: [call: app]}}
services: {app: {threads: 100, does: [call: bank], calls: {bank: {timeout: 300ms}}}}
partners: {bank: {serviceTime: 50ms}}
faults: [{kind: grayPartner, partner: bank, failures: 60%, at: 1min, for: 40s}]
budgets: [{id: up, figure: availability, min: 90%}]
