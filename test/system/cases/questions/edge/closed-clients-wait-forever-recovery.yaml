# A system has not recovered while its few closed clients all wait for lost answers.
# Variant: recovery.
x-expect:
  - ask: edge
    findings:
      has: {kind: endless, text: "*wait forever*"}
    answer: {edge: {trouble: {isBack: false}, safe: {holds: null}, points: {load: 1, holds: null}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {edit: {closed: {clients: 6, think: 2s}}}
requests: {edit: {does: [call: app]}}
services: {app: {threads: 8, does: [logic: 20ms]}}
faults: [{kind: grayService, service: app, silent: 100%, at: 20s, for: 20s}]
