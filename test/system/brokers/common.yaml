# What all experiments share: 100 s of random arrivals, publishers that wait 2 s and do not retry, and two goals.
version: 1
name: common
defaults: neutral
run: {to: 100s}
traffic:
  order: {background: [{from: 0s, to: 100s, rate: 30/s}]}
requests:
  order: {does: [publish: jobs], timeout: 2s, retries: 0}
queues:
  jobs: {failure: 0%, allowedLag: 5s}
budgets:
  - {id: fresh, figure: queueAge, max: 10s}
  - {id: published, figure: availability, min: 99%}
