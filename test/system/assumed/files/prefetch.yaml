# Without a prefetch count, the first two consumers hold the whole backlog, and need 92 s for it.
version: 1
name: More RabbitMQ consumers after a burst
defaults: neutral
run: {from: 2026-03-02 09:00, to: 5min}
traffic:
  order: {background: [{rate: 2/s}, {from: 30s, to: 40s, rate: 100/s}]}
requests:
  order: {does: [publish: mails]}
queues:
  mails: {consumers: 2, serviceTime: 200ms, confirms: true}
actions:
  - {set: queues.mails.consumers, to: 20, at: 45s}
budgets:
  - {id: age, figure: queueAge, queue: mails, max: 30s}
