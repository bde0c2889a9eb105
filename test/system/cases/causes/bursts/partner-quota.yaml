# The quota of a partner is the cause if a burst runs into it.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      only: {keys: partners.carrier.limit}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {quote: {background: [{from: 0s, to: 60s, rate: 12/s}, {from: 20s, to: 40s, rate: 14/s}]}}
requests: {quote: {does: [call: web]}}
services: {web: {threads: 100, does: [call: carrier], calls: {carrier: {timeout: 2s, retries: 2, retryPause: 1s}}}}
partners: {carrier: {serviceTime: 200ms, limit: 20/s, whenFull: refuse}}
budgets: [{id: fast, figure: latency, step: quote, quantile: 90%, max: 1s}]
