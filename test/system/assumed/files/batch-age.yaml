# The last messages of each batch are acknowledged after more than 3 min.
version: 1
name: A burst that fits into one poll
defaults: neutral
run: {from: 2026-03-02 09:00, to: 10min}
traffic:
  save: {background: [{rate: 0.5/s}, {from: 60s, to: 61s, rate: 600/s}]}
requests:
  save: {does: [publish: rows]}
queues:
  rows: {partitions: 3, readBy: owner, consumers: 3, serviceTime: 1s, batch: {size: 500, wait: 500ms}, failure: 0%}
budgets:
  - {id: age, figure: queueAge, queue: rows, max: 3min}
