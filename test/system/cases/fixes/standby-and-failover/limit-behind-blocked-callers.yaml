# The limit of a standby is raised, although blocked callers never reach it.
x-expect:
  - ask: cure
    verdict: missed
    fixes: {keys: partners.spare.limit, meets: up}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {forecast: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {forecast: {does: [call: api]}}
services:
  api: {servers: 2, threads: 20, does: [logic: 5ms, call: main], calls: {main: {timeout: 2s, whenFailed: {call: spare}}}}
partners: {main: {serviceTime: 120ms}, spare: {serviceTime: 300ms, limit: 25/s, whenFull: refuse}}
faults: [{kind: grayPartner, partner: main, silent: 100%, at: 1min, for: 1min}]
budgets: [{id: up, figure: availability, min: 99%}]
