# The harm at the time of a fault is that of the requests which it reaches.
x-expect:
  - ask: run
    search: none
    verdict: missed
    timeline: {event: users, text: "*pay requests*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s}
client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}
  search: {background: [{from: 0s, to: 60s, rate: 300/s}]}
requests: {pay: {does: [call: bank]}, search: {admit: 20%, does: [logic: 1ms]}}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, silent: 100%, at: 20s, for: 10s}]
budgets: [{id: paid, figure: availability, steps: [pay], min: 99%}]
