# A retry has a condition if a partner behind the called service may get a call twice.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {services.gate.calls.orders.retries: 1}, hasCondition: true}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 40/s}]}}
requests: {pay: {does: [call: gate]}}
services:
  gate: {threads: 100, does: [call: orders], calls: {orders: {timeout: 500ms}}}
  orders: {threads: 50, does: [call: bank]}
partners: {bank: {serviceTime: 100ms}}
faults: [{kind: degradeCalls, from: gate, to: orders, loss: 10%, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 98%}]
