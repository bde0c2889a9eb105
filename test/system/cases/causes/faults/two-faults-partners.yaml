# Two faults are left out alone and together.
# Variant: partners.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: faults.0.off, changes: 1}
      has: [{keys: faults.1.off, changes: 1}, {keys: [faults.0.off, faults.1.off], meets: look}]

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 3min, rate: 8/s}]}, look: {background: [{from: 0s, to: 3min, rate: 25/s}]}}
requests: {pay: {does: [{call: shop/pay}]}, look: {does: [{call: shop/look}]}}
services:
  shop:
    servers: 2
    threads: 12
    cores: 2
    does: {look: [{logic: 8ms}], pay: [{logic: 10ms}, {call: risk}, {call: bank}]}
    calls: {risk: {timeout: 5s}, bank: {timeout: 8s}}
partners: {risk: {serviceTime: 300ms}, bank: {serviceTime: 500ms}}
faults:
  - {kind: grayPartner, partner: risk, delay: 1500ms, at: 40s, for: 60s}
  - {kind: grayPartner, partner: bank, delay: 1500ms, at: 60s, for: 60s}
budgets:
  - {id: look, figure: latency, step: look, max: 1s}
  - {id: pay, figure: availability, steps: [pay], min: 99%}
