# A queue without a budget ends the headroom where its backlog keeps growing, here at twice the load.
x-expect:
  - ask: room
    answer: {room: {as: {factor: 1.7..2.1}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {order: {background: [{from: 0s, to: 60s, rate: 10/s}]}}
requests: {order: {does: [call: web]}}
services: {web: {threads: 50, does: [logic: 1ms, publish: mails]}}
queues: {mails: {consumers: {all: 2}, serviceTime: 100ms}}
budgets: [{id: up, figure: availability, min: 90%}]
