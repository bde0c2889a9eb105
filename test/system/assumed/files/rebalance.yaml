# Four consumers join a group of owners. A pause of 3 s would miss the budget.
version: 1
name: rebalance
defaults: neutral
client: {retries: 0}
run: {to: 40s}
traffic: {order: {background: [{rate: 20/s}]}}
requests: {order: {does: [publish: events]}}
queues: {events: {partitions: 8, readBy: owner, consumers: 4, serviceTime: 20ms, failure: 0%}}
actions: [{set: queues.events.consumers, to: 8, at: 15s}]
budgets: [{id: lag, figure: queueAge, queue: events, max: 2s}]
