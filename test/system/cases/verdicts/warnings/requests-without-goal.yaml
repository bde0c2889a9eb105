# A warning tells of many unanswered requests that no goal covers.
x-expect:
  - ask: why
    verdict: met
    notes: {code: unanswered}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {login: {background: [{from: 0s, to: 60s, rate: 10/s}]}, buy: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {login: {does: [call: sso]}, buy: {does: [logic: 1ms]}}
partners: {sso: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: sso, failures: 100%, at: 10s, for: 30s}]
budgets: [{id: buy, figure: availability, steps: [buy], min: 90%}]
