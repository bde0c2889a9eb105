# Consumers that stand by get partitions, which are free, and no consumer is bought.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {queues.ingest.partitions: 26..30}, meets: lag, changes: 1}
      none: {keys: queues.ingest.consumers}
  - ask: cure
    verdict: missed
    fixes:
      first: {set: {queues.ingest.partitions: 26..30}, meets: lag, changes: 1}
      none: {keys: queues.ingest.consumers}

version: 1
name: small
defaults: neutral
client: {retries: 0}
run: {to: 1min}
traffic: {event: {background: [{rate: 125/s}]}}
requests: {event: {does: [publish: ingest]}}
queues: {ingest: {partitions: 20, readBy: owner, consumers: 30, serviceTime: {constant: 200ms}}}
budgets: [{id: lag, figure: queueAge, max: 10s}]
costs: {consumer: 40 EUR/month}
