# Two faults that each miss a latency goal are found, although no request is lost.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: faults.0.off, changes: 1}
      - {keys: [faults.0.off, faults.1.off], meets: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}, look: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {pay: {does: [call: bank, call: card, call: sms]}, look: {does: [call: photos]}}
partners: {bank: {serviceTime: 20ms}, card: {serviceTime: 20ms}, sms: {serviceTime: 20ms}, photos: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, delay: 2s, at: 10s, for: 10s},{kind: grayPartner, partner: card, delay: 2s, at: 40s, for: 10s}]
budgets: [{id: up, figure: latency, step: pay, quantile: 95%, max: 1s}]
