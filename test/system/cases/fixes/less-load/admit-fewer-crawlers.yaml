# In a rush of unimportant requests, the advice is to admit only as many as leave room for the others.
x-expect:
  - ask: run
    verdict: missed
    fixes: {hasCondition: true, set: {actions: "*requests.crawl.admit*"}}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  crawl: {rounds: [{name: crawler, at: 10s, frames: [{after: 0s, rate: 90/s}, {after: 25s, rate: 90/s}]}]}
  order: {background: [{from: 0s, to: 60s, rate: 20/s}]}
requests: {crawl: {core: false, does: [call: web/search]}, order: {does: [call: web/order]}}
services:
  web: {threads: 50, does: {search: [call: db/search], order: [call: db/order]}}
  db: {threads: 20, cores: 2, does: {search: [logic: 100ms], order: [logic: 50ms]}}
budgets: [{id: answered, figure: availability, min: 99.9%}]
