# If threads are free, too few cores are the cause; if one shard is saturated, this shard is.
# Variant: hot shard.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.store.largest}
    timeline: {event: overload, text: 1 of 8 shards*}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 120/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 200, does: [call: store], calls: {store: {timeout: 1s}}}
  store: {shards: 8, largest: 50%, threads: 2, queue: 20, does: [wait: 50ms]}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
