# Expected: fail. The ledger has no replica; while it is down nothing is booked, and after 100 s of retries the messages are dead letters.
version: 1
name: gate and a database without a spare
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
client: {retries: 0}
traffic: {pay: {background: [{from: 0s, to: 3min, rate: 20/s}]}}
requests: {pay: {does: [call: api]}}
services:
  api: {servers: 2, threads: 50, cores: 2, does: [logic: 5ms, publish: bookings]}
queues: {bookings: {consumers: 8, calls: ledger/book, retries: 10, retryPause: 10s}}
databases:
  ledger: {cores: 2, writes: {book: [wait: 10ms]}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: booked, figure: queueAge, queue: bookings, max: 5min}
failures: {survive: [database]}
