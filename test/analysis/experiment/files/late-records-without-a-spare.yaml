# Expected: no pass. While the only ledger is down, every record is late.
version: 1
name: late records without a spare
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 3, threads: 50, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms, publish: jobs]}}
queues: {jobs: {consumers: 8, calls: ledger/book, retries: 10, retryPause: 10s, allowedLag: 2min}}
databases: {ledger: {cores: 2, writes: {book: [wait: 10ms]}}}
budgets: [{id: up, figure: availability, min: 95%}, {id: late, figure: lateRecords, of: jobs, max: 5%}]
failures: {survive: [database]}
