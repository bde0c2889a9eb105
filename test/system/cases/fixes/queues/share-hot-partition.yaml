# Consumers share a hot partition, if its messages need no order.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {queues.events.readBy: any}, hasCondition: true, meets: lag}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {event: {background: [{from: 0s, to: 1min, rate: 80/s}]}}
requests: {event: {does: [logic: 1ms, publish: events]}}
queues: {events: {consumers: {all: 6}, partitions: 6, readBy: owner, largest: 40%, serviceTime: 45ms}}
budgets: [{id: lag, figure: queueAge, queue: events, max: 10s}]
