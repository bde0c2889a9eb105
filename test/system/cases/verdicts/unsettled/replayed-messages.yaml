# Replayed messages that are nearly all handled at the end are no growing backlog.
x-expect:
  - ask: run
    search: none
    verdict: met
    goals: {all: met}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 180s, drain: 60s, scale: 1/1}
traffic: {click: {background: [{from: 0s, to: 180s, rate: 100/s}]}}
requests: {click: {does: [publish: clicks]}}
services: {dwh: {threads: 4, does: [wait: 30ms]}}
queues: {clicks: {consumers: {all: 4}, calls: dwh, allowedLag: 30s, retries: 1, replayAfter: 30s}}
faults: [{kind: loseServers, service: dwh, at: 60s, for: 30s}]
budgets: [{id: all, figure: wrongRecords, of: clicks, max: 0}]
