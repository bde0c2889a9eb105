# A later overload is no failure to recover from a fault, and each outage names its own requests.
x-expect:
  - ask: run
    search: causes
    verdict: noGoals
    outages: {from: 29..31, to: 50..59}
    causes:
      none: {facts: {kind: ended}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 240s, scale: 1/1}
client: {retries: 0}
traffic:
  chat: {background: [{from: 0s, to: 120s, rate: 20/s}, {from: 120s, to: 240s, rate: 40/s}]}
  history: {background: [{from: 0s, to: 240s, rate: 50/s}]}
requests: {chat: {does: [call: gw, call: llm]}, history: {does: [call: gw]}}
services: {gw: {threads: 100, does: [wait: 5ms]}}
partners: {llm: {serviceTime: 100ms, limit: 30/s, whenFull: refuse}}
faults: [{kind: grayService, service: gw, failures: 90%, at: 30s, for: 20s}]
