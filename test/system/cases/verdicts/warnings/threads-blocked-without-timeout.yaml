# Threads that a fault has blocked for good are told, although the goal is met.
# Variant: without timeout.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: blocked}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {find: {background: [{from: 0s, to: 60s, rate: 20/s}]}, lend: {background: [{from: 0s, to: 60s, rate: 2/s}]}}
requests: {find: {does: [call: web/find]}, lend: {does: [call: web/lend]}}
services: {web: {servers: 1, threads: 30, does: {find: [logic: 5ms], lend: [call: tags]}, calls: {}}}
partners: {tags: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: tags, silent: 100%, at: 10s, for: 6s}]
budgets: [{id: finds, figure: availability, steps: [find], min: 99%}]
