version: 1
name: healthy without a drain
defaults: neutral
run: {to: 1min, drain: 0s}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1min, rate: 20/s}]}}
requests: {get: {does: [publish: mails]}}
services: {mailer: {servers: 2, threads: 20, does: [wait: 200ms]}}
queues: {mails: {consumers: 10, calls: mailer}}
budgets:
  - {id: none-lost, figure: wrongRecords, of: mails, max: 0}
  - {id: right, figure: allRight, of: mails, max: 30s}
