# If calls to a slow service block all threads, the fix is a limit on concurrent calls, with a timeout.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first:
        set: {services.web.calls.bank.pool: 10, services.web.calls.bank.whenFull: fail, services.web.calls.bank.timeout: 15s}
        meets: pages

version: 1
name: waiting
defaults: neutral
run: {to: 40s, scale: 1/1}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 40s, rate: 60/s}]}
  pay: {background: [{from: 0s, to: 40s, rate: 20/s}]}
requests: {page: {does: [call: web/page]}, pay: {does: [call: web/pay]}}
services:
  web: {threads: 20, does: {page: [logic: 5ms], pay: [logic: 5ms, call: bank]}}
  bank: {threads: none, does: [wait: 50ms]}
faults: [{kind: grayService, service: bank, delay: 10s, at: 10s, for: 20s}]
budgets: [{id: pages, figure: availability, steps: [page], min: 99%}]
