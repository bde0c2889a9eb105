# Requests that are refused on purpose do not hide an outage of the core requests.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages: {from: 0..9, to: 10..19, about: get}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 60s, rate: 50/s}]}, bot: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {get: {does: [call: bank]}, bot: {core: false, does: [logic: 1ms]}}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, failures: 50%, at: 5s, for: 10s}]
actions: [{set: requests.bot.admit, to: 0%, at: 30s, for: 20s}]
