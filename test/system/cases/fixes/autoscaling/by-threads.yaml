# A scaling rule that never sees the full threads is named, and scaling by threads is advised.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: services.app.scaling.by}
    fixes: {set: {services.app.scaling.by: threads}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic: {api: {background: [{from: 0s, to: 30s, rate: 30/s}, {from: 30s, to: 90s, rate: 65/s}, {from: 90s, to: 3min, rate: 110/s}]}}
requests: {api: {does: [call: app]}}
services:
  app: {servers: 2, threads: 8, cores: 2, start: {takes: 5s}, scaling: {min: 2, max: 10, target: 50%}, does: [logic: 10ms, call: erp]}
partners: {erp: {serviceTime: 200ms}}
budgets: [{id: up, figure: availability, min: 99.9%}]
