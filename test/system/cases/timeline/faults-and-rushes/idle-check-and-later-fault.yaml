# The course of a run tells no health check that changes nothing, and no later fault as the tail of an outage.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline:
      has: {event: fault, text: "*stops responding for 50 s"}
      none: [{event: reach}, {event: losses}]

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 4min, rate: 40/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 100, does: [logic: 5ms, call: ads, call: psp], calls: {ads: {timeout: 1s}}}
  ads: {threads: none, does: [wait: 20ms]}
partners: {psp: {serviceTime: 50ms}}
faults:
  - {kind: grayService, service: ads, silent: 100%, at: 30s, for: 50s}
  - {kind: grayPartner, partner: psp, failures: 3%, at: 2min, for: 1min}
