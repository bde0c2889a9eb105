# A setting and a size that meet a goal only together are found as a pair.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first:
        keys: [services.auth.calls.sms.breaker, partners.spare.limit]
        hasCondition: true
        meets: up
        seeds: {fast: {met: 1.., missed: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {login: {background: [{from: 0s, to: 3min, rate: 30/s}]}}
requests: {login: {does: [call: auth]}}
services:
  auth:
    servers: 2
    threads: 30
    cores: 2
    does: [logic: 15ms, call: sms]
    calls: {sms: {timeout: 3s, whenFailed: {call: spare}}, spare: {timeout: 3s}}
partners: {sms: {serviceTime: 250ms, limit: 100/s}, spare: {serviceTime: 400ms, limit: 20/s, whenFull: refuse}}
faults: [{kind: grayPartner, partner: sms, silent: 100%, at: 1min, for: 1min}]
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: login, quantile: 0.95, max: 2s}
