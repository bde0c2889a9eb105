# A breaker that opens after a few failures in a row gets a failure rate for brief faults, and a shorter pause.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      - {keys: services.booking.calls.seats.breaker.failures, hasCondition: true}
      - {keys: services.booking.calls.seats.breaker.open}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1}
client: {retries: 1}
traffic: {book: {background: [{from: 0s, to: 2min, rate: 30/s}]}}
requests: {book: {does: [call: booking]}}
services:
  booking: {servers: 2, threads: 40, does: [logic: 10ms, call: seats], calls: {seats: {timeout: 1s, breaker: {inARow: 3, open: 60s}}}}
  seats: {servers: 2, threads: 20, does: [logic: 30ms]}
faults: [{kind: grayService, service: seats, failures: 30%, at: 30s, for: 5s}]
budgets: [{id: booked, figure: availability, min: 99%}]
