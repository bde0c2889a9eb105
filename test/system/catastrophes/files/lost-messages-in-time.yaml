version: 1
name: lost messages in time
defaults: neutral
run: {to: 2min, drain: 1min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [publish: mails]}}
queues: {mails: {consumers: 4}}
faults: [{kind: loseMessages, queue: mails, share: 100%, at: 0s}]
budgets: [{id: lag, figure: bookLag, book: mails, max: 5min}]
