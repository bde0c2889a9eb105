version: 1
name: no drain
defaults: neutral
run: {to: 1min, drain: 0s}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [publish: mails]}}
queues: {mails: {consumers: 4}}
faults: [{kind: loseMessages, queue: mails, share: 100%, at: 57s}]
budgets: [{id: none-lost, figure: wrongRecords, of: mails, max: 0}]
