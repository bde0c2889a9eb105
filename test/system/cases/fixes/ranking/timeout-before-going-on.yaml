# A timeout for calls to a slow service comes before answers without it, if most failed requests do not need that
# service.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: services.site.calls.avatars.timeout, changes: 1}
      has: {keys: services.site.calls.avatars.whenFailed, hasCondition: true}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  browse: {background: [{from: 0s, to: 60s, rate: 60/s}]}
  login: {background: [{from: 0s, to: 60s, rate: 5/s}]}
requests: {browse: {does: [call: site/browse]}, login: {does: [call: site/login]}}
services:
  site: {threads: 30, does: {browse: [logic: 10ms], login: [read: 1, call: avatars]}}
  avatars: {threads: 200, does: [wait: 50ms]}
faults: [{kind: grayService, service: avatars, delay: 20s, at: 20s, for: 20s}]
budgets: [{id: all, figure: availability, min: 99.9%}]
