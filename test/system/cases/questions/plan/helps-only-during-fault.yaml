# A switch that helps only while the fault lasts is thrown back.
x-expect:
  - ask: plan
    switches: {text: shed, use: set, back: "12:00:30"}
    answer: {plan: {at: "12:00:10"}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 0}
traffic: {get: {background: [{from: 0s, to: 90s, rate: 40/s}]}}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: 4, queue: 500, does: [wait: 50ms]}}
faults: [{kind: grayService, service: web, slower: 3, at: 10s, for: 20s}]
switches: [{name: shed, set: requests.get.admit, to: 50%}]
budgets: [{id: up, figure: availability, min: 99%}]
