# A limit on the duration of a fault tells of threads that the fault blocks for good.
x-expect:
  - ask: duration
    findings: {kind: blocked}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s}
client: {retries: 0}
traffic: {find: {background: [{from: 0s, to: 90s, rate: 20/s}]}, lend: {background: [{from: 0s, to: 90s, rate: 2/s}]}}
requests: {find: {does: [call: web/find]}, lend: {does: [call: web/lend]}}
services: {web: {servers: 1, threads: 30, does: {find: [logic: 5ms], lend: [call: tags]}}}
partners: {tags: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: tags, silent: 100%, at: 10s, for: 6s}]
budgets: [{id: finds, figure: availability, steps: [find], min: 99%}]
