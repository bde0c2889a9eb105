# More consumers come with more connections to their slow partner.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: [partners.crm.connections, queues.hooks.consumers], meets: prompt}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic: {event: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {event: {does: [publish: hooks]}}
partners: {crm: {serviceTime: 200ms, connections: 8}}
queues: {hooks: {consumers: 6, calls: crm}}
faults: [{kind: grayPartner, partner: crm, slower: 5, at: 30s, for: 1min}]
budgets: [{id: prompt, figure: queueAge, queue: hooks, max: 10s}]
