# A queue that the last traffic overloads gets no verdict, even if a late fault hides its growth.
# Variant: overloaded.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {soon: undecided}
    notes: {code: unsettled, text: dispatch *}

version: 1
name: longer
defaults: neutral
run: {from: 2026-11-27 08:00, to: "08:04"}
client: {retries: 0}
traffic: {order: {background: [{from: "08:00", to: "08:01", rate: 5/s}, {from: "08:01", to: "08:04", rate: 23/s}]}}
requests: {order: {does: [publish: dispatch]}}
queues: {dispatch: {consumers: {all: 4}, serviceTime: 200ms}}
faults: [{kind: stopConsumers, queue: dispatch, at: "08:03:20", for: 1s}]
budgets: [{id: soon, figure: queueAge, queue: dispatch, max: 2min}]
