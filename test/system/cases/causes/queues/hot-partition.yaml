# A hot partition is the cause of a growing backlog, before any message is late.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {keys: queues.logs.largest}

version: 1
name: ring
defaults: neutral
run: {from: 2026-03-02 12:00, to: 4min}
client: {retries: 0}
traffic: {ingest: {background: [{from: 0s, to: 4min, rate: 40/s}]}}
requests: {ingest: {does: [publish: logs]}}
queues: {logs: {consumers: {all: 4}, partitions: 4, readBy: owner, largest: 40%, serviceTime: 50ms, allowedLag: 30s}}
budgets: [{id: soon, figure: lateRecords, of: logs, max: 1%}]
