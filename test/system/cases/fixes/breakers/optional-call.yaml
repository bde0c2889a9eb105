# A circuit breaker spares requests the timeout of an optional call.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: services.web.calls.ads.breaker}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {feed: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {feed: {does: [call: web]}}
services: {web: {threads: 100, does: [call: ads], calls: {ads: {timeout: 400ms, whenFailed: goOn}}}}
partners: {ads: {serviceTime: {lognormal: {median: 100ms, p99: 350ms}}}}
faults: [{kind: grayPartner, partner: ads, silent: 100%, at: 10s, for: 40s}]
budgets: [{id: fast, figure: latency, step: feed, quantile: 70%, max: 300ms}]
