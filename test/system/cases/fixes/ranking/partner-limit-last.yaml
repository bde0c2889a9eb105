# A partner's rate limit is raised only if nothing else helps, and with a condition.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      only: {keys: partners.cards.limit, hasCondition: true, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 60s, rate: 20/s}]}}
requests: {pay: {does: [call: cards]}}
partners: {cards: {serviceTime: 50ms, limit: 14/s, whenFull: refuse}}
budgets: [{id: paying, figure: availability, min: 99%}]
