# Messages that are late only because their work takes long are not called a backlog, and a visibility timeout is no failure.
x-expect:
  - ask: run
    search: none
    timeline:
      first: {event: queueLag, text: "*is late with its messages"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, drain: 2min, scale: 1/1}
traffic: {upload: {background: [{rate: 1/s}]}}
requests: {upload: {does: [publish: checks]}}
queues:
  checks: {consumers: 200, prefetch: 1, serviceTime: 45s, visibilityTimeout: 30s, retries: 9, retryPause: 30s, unrecognised: 100%, failure: 0%}
