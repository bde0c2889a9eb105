# If a queue is full, more consumers are advised before a longer queue.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: queues.printing.consumers, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {ticket: {background: [{from: 0s, to: 60s, rate: 40/s}, {from: 10s, to: 40s, rate: 80/s}]}}
requests: {ticket: {does: [write: 1, publish: printing]}}
queues: {printing: {consumers: {all: 3}, serviceTime: 40ms, depthMax: 1000, whenFull: refuse}}
budgets: [{id: tickets, figure: availability, min: 99.5%}]
