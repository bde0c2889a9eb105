# A step in the traffic is compared with the traffic before it, which goes on without the step.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: partners.model.limit}
    result:
      reruns: {set: traffic.ask.background.1.rate=*, what: "*1.8 times*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {ask: {background: [{from: 0s, to: 30s, rate: 50/s}, {from: 30s, to: 60s, rate: 90/s}]}}
requests: {ask: {does: [call: model]}}
partners: {model: {serviceTime: 10ms, limit: 70/s, whenFull: refuse}}
budgets: [{id: up, figure: availability, min: 99%}]
