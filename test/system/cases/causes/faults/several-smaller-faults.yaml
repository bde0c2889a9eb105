# Several faults beside the one with most of the harm are told after it, as the other causes.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: faults.0.off, changes: 1}
      has: {keys: [faults.0.off, faults.1.off, faults.2.off]}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 40/s}]}, buy: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {get: {does: [{call: carts}]}, buy: {does: [{call: bank}, {call: tax}]}}
partners: {carts: {serviceTime: 20ms}, bank: {serviceTime: 20ms}, tax: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: carts, failures: 100%, at: 5s, for: 20s}
  - {kind: grayPartner, partner: bank, failures: 100%, at: 30s, for: 3s}
  - {kind: grayPartner, partner: tax, failures: 100%, at: 45s, for: 3s}
budgets:
  - {id: all, figure: availability, min: 99.9%}
  - {id: get, figure: availability, steps: [get], min: 99%}
