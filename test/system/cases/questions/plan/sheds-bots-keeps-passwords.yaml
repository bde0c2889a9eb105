# A plan sheds requests that are no core requests, and never switches a password check off.
x-expect:
  - ask: plan
    switches: {only: [{text: bots*, use: set}, {text: access*}]}
    findings:
      none: {set: "*bcrypt*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  login: {background: [{from: 0s, to: 60s, rate: 4/s}]}
  bots: {background: [{from: 0s, to: 60s, rate: 1/s}, {from: 20s, to: 40s, rate: 40/s}]}
requests: {login: {does: [{call: web}]}, bots: {core: false, does: [{call: web}]}}
services: {web: {threads: 8, queue: 8, cores: 2, does: [{part: bcrypt, does: [{logic: 200ms}]}]}}
budgets: [{id: up, figure: availability, min: 95%}]
