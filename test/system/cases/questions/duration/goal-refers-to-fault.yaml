# The questions duration and edge shorten and leave out a fault that a goal refers to.
x-expect:
  - ask: duration
    answer: {duration: {longestMs: null, missed: then}}
  - ask: edge
    answer: {edge: {goal: {keptMs: null, missed: then}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {pay: {does: [call: bank]}}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, name: down, partner: bank, failures: 100%, at: 20s, for: 6s}]
budgets: [{id: then, figure: availability, when: {during: down}, min: 99%}]
