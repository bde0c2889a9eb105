# Servers that do not spread evenly are not advised for the loss of the emptier data centre without a warning.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {services.web.servers: 4}, notes: side-effect}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {page: {background: [{from: 0s, to: 3min, rate: 90/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 3, threads: 30, cores: 1, does: [logic: {exponential: 26ms}]}}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
faults: [{kind: loseIdc, idc: b, at: 1min, for: 80s}]
budgets: [{id: up, figure: availability, min: 99.5%}, {id: fast, figure: latency, step: page, max: 1s}]
