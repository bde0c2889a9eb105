# The question guesses names a step by what it calls, and says which goals the file misses.
x-expect:
  - ask: guesses
    findings:
      - {kind: limit, text: "*(call: db)*"}
      - {kind: missedNow}
    answer: {guesses: {turning: {key: services.web.does.0.times}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 20/s}]}, pay: {background: [{from: 0s, to: 60s, rate: 5/s}]}}
requests: {get: {does: [call: web]}, pay: {does: [call: bank]}}
services:
  web: {threads: 50, does: [{call: db, times: 4}]}
  db: {threads: none, cores: 1, does: [logic: 9ms]}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 5s, for: 40s}]
budgets: [{id: get, figure: latency, step: get, max: 1s}, {id: pay, figure: availability, steps: [pay], min: 99%}]
