# The consumers of a queue for all sets are a guess like any other size.
x-expect:
  - ask: guesses
    answer: {guesses: {turning: {key: queues.mail.consumers.all, to: 2, goals: soon}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 60s, rate: 10/s}, {from: 20s, to: 40s, rate: 5/s}]}}
requests: {buy: {does: [publish: mail]}}
queues: {mail: {consumers: {all: 4}, serviceTime: 200ms}}
budgets: [{id: soon, figure: queueAge, queue: mail, max: 5s}]
