# Threads that a fault at the end of the run has blocked are told.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: blocked}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, scale: 1/1}
client: {retries: 0}
traffic: {find: {background: [{from: 0s, to: 90s, rate: 20/s}]}, lend: {background: [{from: 0s, to: 90s, rate: 2/s}]}}
requests: {find: {does: [call: web/find]}, lend: {does: [call: web/lend]}}
services: {web: {servers: 1, threads: 30, does: {find: [logic: 5ms], lend: [call: tags]}}}
partners: {tags: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: tags, silent: 100%, at: 82s}]
budgets: [{id: finds, figure: availability, steps: [find], min: 99%}]
