# Runs whose verdict depends on assumed retries do not count as misses of a fix.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first:
        keys: [services.api.calls.sms.timeout, services.api.threads]
        notes: close
        seeds: {book-up: {missed: 0, undecided: 1..}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic: {slots: {background: [{from: 0s, to: 4min, rate: 30/s}]}, book: {background: [{from: 0s, to: 4min, rate: 6/s}]}}
requests: {slots: {does: [{call: api/slots}]}, book: {does: [{call: api/book}]}}
services:
  api:
    servers: 2
    threads: 8
    cores: 2
    does: {slots: [{logic: 8ms}, {call: pg/q}], book: [{logic: 10ms}, {call: pg/tx}, {call: sms}]}
    calls: {pg: {pool: 5, whenFull: wait, timeout: 3s}, sms: {timeout: 10s, retries: 2}}
  pg: {threads: none, cores: 4, does: {q: [{logic: 4ms}], tx: [{wait: 15ms}]}}
partners: {sms: {serviceTime: 250ms}}
faults: [{kind: grayPartner, partner: sms, silent: 60%, at: 1min, for: 1min}]
budgets:
  - {id: slots-up, figure: availability, steps: [slots], min: 99.5%}
  - {id: book-up, figure: availability, steps: [book], min: 99%}
