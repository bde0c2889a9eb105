# A fault is not credited with a recovery that a later outage has spoiled.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      has: {keys: faults.1.off, meets: back}
      none: {keys: faults.0.off, meets: back, changes: 1}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {pay: {does: [call: bank, call: card]}}
partners: {bank: {serviceTime: 20ms}, card: {serviceTime: 20ms}}
faults:
  - {kind: grayPartner, name: first, partner: bank, failures: 100%, at: 10s, for: 5s}
  - {kind: grayPartner, name: second, partner: card, failures: 100%, at: 22s, for: 5s}
budgets: [{id: back, figure: recovery, fault: first, max: 10s}]
