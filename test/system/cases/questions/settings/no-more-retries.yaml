# More retries between services are no advice, because they multiply an overload.
x-expect:
  - ask: settings
    fixes:
      none: {keys: "*.retries"}
    findings: {kind: unmet}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {buy: {does: [call: cart]}}
services: {cart: {threads: 50, does: [call: tax], calls: {tax: {retries: 2}}}}
partners: {tax: {serviceTime: 10ms}}
faults: [{kind: grayPartner, partner: tax, failures: 60%, at: 10s, for: 20s}]
budgets: [{id: up, figure: availability, min: 99.5%}]
