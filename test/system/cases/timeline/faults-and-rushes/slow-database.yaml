# Calls of services to a slow database count as answered.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: reach, at: 9..11, text: all * succeeded}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {read: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {read: {does: [call: wiki]}}
services: {wiki: {threads: 25, does: [read: 1]}}
faults: [{kind: slowDatabase, set: set-00, factor: 2, at: 10s, for: 20s}]
