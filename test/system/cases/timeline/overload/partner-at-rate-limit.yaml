# A partner that refuses calls above its rate limit is not called overloaded.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: overload, at: 20..29, text: sms *rate limit*}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {login: {background: [{from: 0s, to: 23s, rate: 4/s}, {from: 23s, to: 50s, rate: 30/s}]}}
requests: {login: {does: [call: sms]}}
partners: {sms: {serviceTime: 50ms, limit: 10/s, whenFull: refuse}}
