# A replay of dead letters is advised, although more messages are late with it.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      only: {keys: queues.fulfil.replayAfter, counts: {missing: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {order: {does: [publish: fulfil]}}
partners: {wms: {serviceTime: 100ms}}
queues: {fulfil: {consumers: 8, calls: wms, retries: 1, retryPause: 100ms}}
faults: [{kind: grayPartner, partner: wms, failures: 100%, at: 5s, for: 10s}]
budgets: [{id: whole, figure: wrongRecords, of: fulfil, max: 0}]
