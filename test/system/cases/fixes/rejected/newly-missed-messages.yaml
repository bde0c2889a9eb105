# A change that newly misses a goal on messages is no fix, if the requests that it saves publish none.
x-seeds: 20
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: services.db.cores, meets: inbox, misses: []}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {notify: {background: [{from: 0s, to: 15s, rate: 90/s}]}, inbox: {background: [{from: 0s, to: 60s, rate: 60/s}]}}
requests: {notify: {does: [publish: push]}, inbox: {does: [call: api]}}
services:
  api: {threads: 80, does: [call: db], calls: {db: {timeout: 300ms}}}
  sender: {threads: 200, does: [call: db, wait: 100ms]}
  db: {threads: none, cores: 2, does: [logic: 15ms]}
queues: {push: {consumers: 4, calls: sender, failure: 0%}}
actions: [{set: queues.push.consumers, to: 100, at: 15s}]
budgets: [{id: inbox, figure: availability, steps: [inbox], min: 99%}, {id: soon, figure: queueAge, queue: push, max: 22s}]
