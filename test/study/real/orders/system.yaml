version: 1
name: Orders through nginx, Redis and a queue
defaults: neutral
run: {from: 2026-12-21 20:00, to: 40s}
traffic:
  page: {background: [{from: 0s, to: 40s, rate: 24/s}]}
  order: {background: [{from: 0s, to: 40s, rate: 8/s}]}
requests:
  page: {does: [call: nginx/page]}
  order: {does: [call: nginx/order]}
services:
  nginx:
    servers: 1
    threads: none
    does: {page: [call: web/page], order: [call: web/order]}
    calls: {web: {timeout: 1s, retries: 2}}                          # proxy_read_timeout; it tries all three servers
  web:
    servers: 3
    threads: 8
    queue: 1000
    does:
      page: [call: redis, wait: {file: work.csv, column: "time [ms]", rows: draw}]
      order: [call: redis, wait: {file: work.csv, column: "time [ms]", rows: draw}, publish: jobs]
    health: {answeredBy: nobody, passive: {failures: 1, rest: 10s}}  # max_fails, fail_timeout
  redis: {servers: 1, threads: none, does: [wait: {file: work.csv, column: "time [ms]", rows: get}]}
queues:
  jobs:
    consumers: 10
    serviceTime: {file: work.csv, column: "time [ms]", rows: work}
    batch: {size: 1, wait: 0ms}
    pollIdle: 1ms                                                    # BLPOP hears of a message at once
    failure: 0%
    brokers: {count: 1, acknowledge: taken}
client: {timeout: {wifi: 10s, cellular: 10s}, retries: 0}
carriers:
  mix: {wifi: 100%, 4g: 0%}
  entries: [{id: lan, wifi: 100%, cellular: 100%}]
  access: {wifi: {rtt: 0.5ms, loss: 0%}}
  cityRtt: 0.5ms
