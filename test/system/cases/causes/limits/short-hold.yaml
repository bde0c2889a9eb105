# A hold that is too short is a cause, although fewer users pay without it.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: items.seats.hold}

version: 1
name: drop
defaults: neutral
run: {from: 2026-03-02 12:00, to: 4min}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic: {reserve: {background: [{from: 0s, to: 4min, rate: 20/s}]}}
items: {seats: {count: 1, stock: 2000, hold: 40s}}
partners: {psp: {serviceTime: 500ms, timeout: 3s}}
requests:
  reserve: {does: [logic: 5ms, take: seats], then: [{request: pay, share: 70%, after: {lognormal: {median: 15s, p99: 60s}}}]}
  pay: {does: [call: psp, keep: seats, write: 1]}
sets: {count: 1}
budgets:
  - {id: paid, figure: availability, steps: [pay], min: 97%}
