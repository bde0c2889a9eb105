# More threads are no fix for a service whose cores cannot do its work.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      has: {set: {services.payments.servers: 3}}
      none: {keys: "*.threads"}
    causes:
      none: {keys: "*.threads"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 140/s}]}}
requests: {pay: {does: [call: payments]}}
services: {payments: {servers: 2, threads: 16, cores: 1, does: [logic: 15ms, wait: 200ms]}}
budgets: [{id: up, figure: availability, min: 99.5%}]
