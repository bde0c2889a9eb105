# Harm without a goal is told at the lowest load that showed it. The backlog drains after the spike, so it sets no limit.
x-expect:
  - ask: room
    findings: {kind: uncovered, text: "*at 2.*mails*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {order: {background: [{from: 0s, to: 20s, rate: 10/s}]}}
requests: {order: {does: [call: web]}}
services: {web: {threads: 50, does: [logic: 1ms, publish: mails]}}
queues: {mails: {consumers: {all: 2}, serviceTime: 100ms, allowedLag: 2s}}
budgets: [{id: up, figure: availability, min: 99%}]
