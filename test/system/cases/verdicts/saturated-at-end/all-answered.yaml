# A run that answers all requests warns of a service that is saturated at the end.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    harm: {kind: answered}
    notes: {code: saturated}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 60s, cellular: 60s}, retries: 0}
traffic: {chat: {background: [{from: 0s, to: 60s, rate: 5/s}, {from: 45s, to: 60s, rate: 8/s}]}}
requests: {chat: {does: [call: web]}}
services: {web: {threads: 10, queue: 2000, does: [wait: 1s]}}
