# Late messages without a goal have their cause in the answer to why, and the missed goal has its own.
x-expect:
  - ask: why
    verdict: missed
    causes:
      - {keys: queues.receipts.consumers}
      - {keys: faults.grayPartner.off, meets: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 60s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {buy: {does: [call: psp, publish: receipts]}}
partners: {psp: {serviceTime: 30ms}}
queues: {receipts: {consumers: {all: 1}, serviceTime: 45ms}}
faults: [{kind: grayPartner, partner: psp, failures: 100%, at: 40s, for: 5s}]
budgets: [{id: up, figure: availability, min: 99%}]
