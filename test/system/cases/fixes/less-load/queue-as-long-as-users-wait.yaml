# If retries keep a database down, the first fix is a queue that is no longer than users wait.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {services.db.queue: 384}, meets: well, changes: 1}

version: 1
name: again
defaults: neutral
run: {to: 80s, scale: 1/1}
traffic: {ask: {background: [{from: 0s, to: 80s, rate: 100/s}]}}
requests: {ask: {timeout: 3s, retries: 4, retryPause: 0s, does: [call: db]}}
services: {db: {threads: 1, queue: 1M, does: [logic: 3.9ms]}}
faults: [{kind: grayService, service: db, slower: 5, at: 10s, for: 10s}]
budgets: [{id: well, figure: availability, when: {from: 70s, to: 80s}, min: 99%}]
