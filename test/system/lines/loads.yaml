# 10,000 calls a second fill the line. It is 50, 80, 95, 105 and 150 % busy, and then 150 % for 2 s and for 0.5 s.
version: 1
defaults: neutral
name: One line at 50 to 150 percent
run: {from: 2026-11-27 20:00, to: 140s, drain: 5s}
client: {retries: 0}
regions: [{id: dc, users: 100%, campuses: [dc-a]}, {id: cloud, users: 0%, campuses: [cloud-a]}]
lines: [{id: direct, between: [dc, cloud], bandwidth: 80Mbps, delay: 10ms, buffer: 100ms}]
traffic:
  ask:
    background:
      - {from: 0s, to: 140s, rate: 5000/s}
      - {from: 30s, to: 50s, rate: 3000/s}
      - {from: 55s, to: 75s, rate: 4500/s}
      - {from: 80s, to: 100s, rate: 5500/s}
      - {from: 105s, to: 115s, rate: 10000/s}
      - {from: 122s, to: 124s, rate: 10000/s}
      - {from: 132s, to: 132.5s, rate: 10000/s}
requests: {ask: {does: [call: web]}}
services:
  web: {servers: {dc: 2}, threads: none, does: [call: api], calls: {api: {timeout: 1s, bytes: {up: 1kB, down: 100B}}}}
  api: {servers: {cloud: 2}, threads: none, does: [wait: 1ms]}
budgets:
  - {id: l50-p99, figure: latency, step: ask, clock: service, when: {from: 5s, to: 25s}, max: 60ms}
  - {id: l50-lost, figure: availability, steps: [ask], when: {from: 5s, to: 25s}, min: 99.9%}
  - {id: l80-p99, figure: latency, step: ask, clock: service, when: {from: 30s, to: 50s}, max: 60ms}
  - {id: l80-lost, figure: availability, steps: [ask], when: {from: 30s, to: 50s}, min: 99.9%}
  - {id: l95-p99, figure: latency, step: ask, clock: service, when: {from: 55s, to: 75s}, max: 60ms}
  - {id: l95-lost, figure: availability, steps: [ask], when: {from: 55s, to: 75s}, min: 99.9%}
  - {id: l105-p99, figure: latency, step: ask, clock: service, when: {from: 80s, to: 100s}, max: 60ms}
  - {id: l105-lost, figure: availability, steps: [ask], when: {from: 80s, to: 100s}, min: 99.9%}
  - {id: l150-p99, figure: latency, step: ask, clock: service, when: {from: 105s, to: 115s}, max: 60ms}
  - {id: l150-lost, figure: availability, steps: [ask], when: {from: 105s, to: 115s}, min: 99.9%}
  - {id: b2s-p99, figure: latency, step: ask, clock: service, when: {from: 120s, to: 128s}, max: 60ms}
  - {id: b2s-lost, figure: availability, steps: [ask], when: {from: 120s, to: 128s}, min: 99.9%}
  - {id: b500ms-p99, figure: latency, step: ask, clock: service, when: {from: 130s, to: 138s}, max: 60ms}
  - {id: b500ms-lost, figure: availability, steps: [ask], when: {from: 130s, to: 138s}, min: 99.9%}
