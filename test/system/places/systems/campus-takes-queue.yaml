# Expected: a note on where the queue is, and the fix sets.elsewhere=5s (240 unanswered); or brokers spread over campuses.
version: 1
defaults: neutral
run: {from: 2026-11-27 20:00, to: 3min}
traffic: {buy: {background: [{from: 0s, to: 3min, rate: 100/s}]}}
name: campus-takes-queue
regions: [{id: eu, name: Europe, users: 100%, campuses: [a, b, c]}]
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 6, cores: 2, threads: 100, health: {every: 1s}, does: [logic: 5ms, publish: mails]}}
queues: {mails: {consumers: 8, serviceTime: 20ms, brokers: {count: 3}}}
faults: [{kind: loseIdc, idc: a, at: 30s, for: 1min}]
