# HAProxy before three sets of one Node.js server each. A set is killed in a spike, and clients retry.
version: 1
name: HAProxy's timeout queue
defaults: neutral
run: {to: 60s}
client: {timeout: {wifi: 1500ms, cellular: 1500ms}, retries: 2, retryPause: 500ms, backOff: 1, jitter: 0%, retryWhenBusy: true}
traffic:
  order: {background: [{rate: 16/s}, {from: 8s, to: 30s, rate: 10/s}]}
access: {servers: 1, workers: 1000, blocking: false, serviceTime: 0.1ms}
carriers:
  mix: {wifi: 100%, 4g: 0%}
  entries: [{id: one, wifi: 100%, cellular: 100%}]
  access: {wifi: {rtt: 0.1ms, loss: 0%}}
  cityRtt: 0.1ms
network: {campusDelay: 0.05ms}
requests:
  order: {home: new, does: [call: proxy/order]}
sets:
  count: 3
  createTries: 1
  health: {byCalls: false, maskedMax: 100%, ramp: 0s}
services:
  proxy:
    servers: 1
    threads: 1000
    health: {answeredBy: nobody}
    does: {order: [call: cell/order]}
    calls: {cell: {pool: 3, whenFull: wait, poolTimeout: 500ms, timeout: 3500ms}}    # maxconn 3, timeout queue 500ms, timeout server 3s
  cell:
    shards: sets
    servers: 3
    threads: 3
    queue: 20
    health: {every: 2s, timeout: 1s, failures: 3, successes: 2, whenMore: askNone}   # inter 1s, timeout check 1s
    does:
      order: [wait: {uniform: {min: 50ms, max: 150ms}}, call: db/put, {part: tips, does: [call: tips]}]
    calls: {db: {pool: 4, whenFull: wait}}
  tips:
    servers: 1
    threads: 100
    queue: 1000
    health: {answeredBy: nobody}
    does: [wait: {uniform: {min: 100ms, max: 200ms}}]
databases:
  db:
    replicas: [{in: main-2}]
    writes: {put: [wait: 50ms]}
faults:
  - {kind: loseServers, service: cell, cell: set-00, at: 12s, for: 18s}
budgets:
  - {id: up-during, figure: availability, when: {from: 12s, to: 30s}, min: 50%}
  - {id: up-after, figure: availability, when: {from: 35s, to: 55s}, min: 99%}
  - {id: attempts-during, figure: amplification, when: {from: 12s, to: 30s}, max: 3}
  - {id: attempts-after, figure: amplification, when: {from: 35s, to: 55s}, max: 3}
