# A standby that lives on its burst when the run ends leaves no verdict.
# Variant: runs out.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {up: undecided}
    notes: {code: unsettled, text: "*spare *"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {login: {background: [{from: 0s, to: 60s, rate: 8/s}]}}
requests: {login: {does: [call: auth]}}
services: {auth: {threads: 30, does: [call: texts], calls: {texts: {whenFailed: {call: spare}}}}}
partners: {texts: {serviceTime: 100ms}, spare: {serviceTime: 100ms, limit: 1/s, burst: 1000, whenFull: refuse}}
faults: [{kind: grayPartner, partner: texts, failures: 100%, at: 5s}]
budgets: [{id: up, figure: availability, min: 90%}]
