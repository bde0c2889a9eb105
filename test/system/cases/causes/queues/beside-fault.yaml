# A queue that is too small is a cause of its late messages, although a fault explains the unanswered requests.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: faults.grayPartner.off}
      - {keys: queues.scans.consumers}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {upload: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {upload: {does: [call: store, publish: scans]}}
partners: {store: {serviceTime: 10ms}}
queues: {scans: {consumers: {all: 1}, serviceTime: 200ms}}
faults: [{kind: grayPartner, partner: store, failures: 100%, at: 40s, for: 5s}]
budgets: [{id: up, figure: availability, min: 99%}]
