# A standby that is too small is enlarged, and no second one is suggested.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: partners.spare.limit, hasCondition: true}
    lines:
      none: {kind: standby}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {order: {does: [call: app]}}
services: {app: {threads: 50, does: [call: main], calls: {main: {timeout: 1s, whenFailed: {call: spare}}}}}
partners: {main: {serviceTime: 100ms}, spare: {serviceTime: 100ms, limit: 3/s, whenFull: refuse}}
faults: [{kind: grayPartner, partner: main, failures: 100%, at: 10s, for: 40s}]
budgets: [{id: up, figure: availability, min: 99%}]
