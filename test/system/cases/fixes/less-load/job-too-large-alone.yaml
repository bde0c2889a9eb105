# A job that is too much on its own is not moved to another time of day.
x-expect:
  - ask: run
    verdict: missed
    causes: {keys: traffic.mail.background.0.rate}
    fixes:
      none: {set: {traffic.mail.background.0.rate: 0/s}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {read: {background: [{from: 0s, to: 60s, rate: 5/s}]}, mail: {background: [{from: 10s, to: 20s, rate: 200/s}]}}
requests: {read: {does: [publish: mails]}, mail: {core: false, does: [publish: mails]}}
queues: {mails: {consumers: {all: 1}, serviceTime: 20ms}}
budgets: [{id: fresh, figure: queueAge, queue: mails, max: 1s}]
