# Each of two faults that harm one kind of requests only together is a cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: faults.0.off, changes: 1, counts: {unanswered pay: 0}}
      - {keys: faults.1.off, changes: 1, counts: {unanswered pay: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 10/s}]}, look: {background: [{from: 0s, to: 60s, rate: 200/s}]}}
requests: {pay: {does: [call: till]}, look: {does: [call: pages]}}
services: {till: {threads: 50, does: [call: first], calls: {first: {whenFailed: {call: second}}}}}
partners: {first: {serviceTime: 10ms}, second: {serviceTime: 10ms}, pages: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: first, failures: 100%, at: 5s, for: 20s}
  - {kind: grayPartner, partner: second, failures: 100%, at: 15s, for: 20s}
  - {kind: grayPartner, partner: pages, failures: 100%, at: 5s, for: 45s}
budgets: [{id: paying, figure: availability, steps: [pay], min: 99%}]
