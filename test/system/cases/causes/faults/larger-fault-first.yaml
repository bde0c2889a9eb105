# Of two faults that each miss a goal, the one with most of the harm is told first, and by itself.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: faults.1.off, changes: 1}
      has: {keys: [faults.1.off, faults.0.off], counts: {unanswered: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {threads: 50, does: [call: tax, call: post]}}
partners: {tax: {serviceTime: 20ms}, post: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, partner: tax, failures: 100%, at: 5s, for: 2s}
  - {kind: grayPartner, partner: post, failures: 100%, at: 30s, for: 20s}
budgets: [{id: up, figure: availability, min: 99%}]
