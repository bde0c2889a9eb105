# A growing queue is told as the reason for an undecided goal, even beside another undecided goal.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    notes: {code: unsettled, goals: fresh}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic: {scan: {background: [{from: 0s, to: 4min, rate: 40/s}]}, label: {background: [{from: 0s, to: 4min, rate: 0.5/s}]}}
requests: {scan: {does: [logic: 10ms, publish: stock]}, label: {does: [call: carrier]}}
partners: {carrier: {serviceTime: 400ms}}
queues: {stock: {consumers: 2, serviceTime: 55ms}}
faults: [{kind: grayPartner, partner: carrier, failures: 100%, at: 1min, for: 2min}]
budgets: [{id: up, figure: availability, min: 99.3%}, {id: fresh, figure: queueAge, queue: stock, max: 1min}]
