# A switch that sheds load is tried for the time of the rush.
x-expect:
  - ask: plan
    fixes:
      first: {set: {switches.0.at: "12:00:40"}}
    switches: {text: shed, back: "12:00:48"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  get:
    background: [{from: 0s, to: 60s, rate: 30/s}]
    rounds: [{name: push, at: 40s, frames: [{after: 0s, rate: 50/s}, {after: 8s, rate: 50/s}]}]
requests: {get: {timeout: 1s, does: [call: web]}}
services: {web: {threads: 1, queue: 1000, does: [logic: 25ms]}}
switches: [{name: shed, set: requests.get.admit, to: 40%}]
budgets: [{id: up, figure: availability, min: 99%}]
