# A switch that drops only requests which are not core requests, and meets the goals, is advised.
x-expect:
  - ask: plan
    switches: {text: drop beats, use: set}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s}
client: {retries: 0}
traffic: {charge: {background: [{from: 0s, to: 60s, rate: 20/s}]}, beat: {background: [{from: 0s, to: 60s, rate: 70/s}]}}
requests: {charge: {does: [call: app]}, beat: {core: false, does: [call: app]}}
services: {app: {servers: 2, threads: 4, cores: 1, queue: 10, does: [logic: 15ms]}}
faults: [{kind: grayService, service: app, slower: 2, at: 10s, for: 30s}]
switches: [{name: drop beats, set: requests.beat.admit, to: 0%}]
budgets: [{id: up, figure: availability, steps: [charge], min: 99%}]
