# If a timeout lets a system recover, no other limit is advised with it.
x-expect:
  - ask: edge
    answer:
      edge: {remedies: {only: [{set: {only: services.web.calls.pay.timeout=800ms}}, {isFree: false}]}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 2, cores: 1, threads: 10, does: [logic: 120ms, call: pay]}}
partners: {pay: {serviceTime: 100ms}}
budgets: [{id: up, figure: availability, min: 95%}]
faults: [{kind: grayPartner, partner: pay, silent: 30%, at: 20s, for: 20s}]
