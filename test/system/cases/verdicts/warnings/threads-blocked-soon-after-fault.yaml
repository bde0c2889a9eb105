# Threads that lost calls block are told soon after the fault.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    notes: {code: blocked}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 3s, cellular: 3s}, retries: 2}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {threads: 60, does: [call: geo]}}
partners: {geo: {serviceTime: 60ms}}
faults: [{kind: grayPartner, partner: geo, silent: 3%, at: 10s, for: 25s}]
