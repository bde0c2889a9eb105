# Recovery is tried with the traffic that follows the fault, if that is higher.
x-expect:
  - ask: edge
    findings:
      - {kind: heldTraffic}
      - {kind: recovery, text: "*but not if*"}
    answer: {edge: {ownRps: 30}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 2}
requests: {get: {does: [call: web]}}
services: {web: {servers: 1, threads: 2, queue: 300, does: [wait: 50ms]}}
budgets: [{id: up, figure: availability, min: 99%}]
traffic: {get: {background: [{from: 0s, to: 25s, rate: 8/s}, {from: 25s, to: 90s, rate: 30/s}]}}
faults: [{kind: grayService, service: web, slower: 10, at: 10s, for: 20s}]
