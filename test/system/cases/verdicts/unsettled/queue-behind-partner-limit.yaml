# A queue behind a partner's limit is not said to serve more than the partner takes.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    notes: {code: unsettled, text: post*can serve 50/s*}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {mail: {background: [{from: 0s, to: 60s, rate: 90/s}]}}
requests: {mail: {does: [publish: mails]}}
partners: {post: {serviceTime: 150ms, limit: 50/s, whenFull: refuse}}
queues: {mails: {consumers: {all: 12}, calls: post, retries: 0}}
budgets: [{id: soon, figure: lateRecords, of: mails, max: 90%}]
