# Headroom names a goal that is missed now, even if a low load has too few requests to judge it.
x-expect:
  - ask: room
    findings:
      first: {kind: limit, text: "*“fast” is missed."}
    answer: {room: {as: {first: fast}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {track: {background: [{from: 0s, to: 60s, rate: 24/s}]}}
requests: {track: {does: [call: eta]}}
services: {eta: {servers: 3, threads: 9, does: [logic: {exponential: 100ms}]}}
faults: [{kind: grayService, service: eta, servers: 1, slower: 16, at: 20s, for: 20s}]
budgets: [{id: fast, figure: latency, step: track, quantile: 0.95, max: 1s}]
