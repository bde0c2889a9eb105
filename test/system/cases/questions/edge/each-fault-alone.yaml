# Recovery is tried with each fault alone, and told for the fault that the system survives for the shortest time.
x-expect:
  - ask: edge
    findings:
      - {kind: oneAtATime}
      - {kind: recovery, text: "*web stays slow*but not if*"}
      - {kind: recovery, text: "*even if ads*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
client: {timeout: {wifi: 2s, cellular: 2s}, retries: 2}
traffic: {get: {background: [{from: 0s, to: 90s, rate: 30/s}]}}
requests: {get: {does: [call: web, call: ads]}}
services: {web: {servers: 1, threads: 2, queue: 300, does: [wait: 50ms]}}
partners: {ads: {serviceTime: 10ms}}
faults:
  - {kind: grayPartner, partner: ads, delay: 10ms, at: 10s, for: 20s}
  - {kind: grayService, service: web, slower: 10, at: 50s, for: 1s}
budgets: [{id: up, figure: availability, min: 99%}]
