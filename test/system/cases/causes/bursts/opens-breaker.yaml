# A circuit breaker is not the only cause if a burst has opened it.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      - {keys: services.auth.calls.sms.breaker}
      - {keys: traffic.login.background.1.rate}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {login: {background: [{from: 0s, to: 60s, rate: 10/s}, {from: 20s, to: 40s, rate: 35/s}]}}
requests: {login: {does: [call: auth]}}
services: {auth: {threads: 99, does: [call: sms], calls: {sms: {timeout: 2s, retries: 2, retryPause: 200ms, breaker: {failures: 50%, open: 30s}}}}}
partners: {sms: {serviceTime: 250ms, limit: 30/s, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}]
