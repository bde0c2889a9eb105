# Headroom with and without the faults has the same unit.
x-expect:
  - ask: room
    findings:
      first: {kind: limit, text: "* times the current load*"}
    answer: {room: {as: {low: 1..2}, without: {low: 2..4}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1, seed: "1"}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 2min, rate: 10/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {threads: 4, cores: 1, does: [logic: 35ms]}}
faults: [{kind: grayService, service: api, slower: 2, at: 20s, for: 60s}]
budgets: [{id: up, figure: availability, min: 99%}]
