version: 1
name: consumers down at the end
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [publish: mails]}}
queues: {mails: {consumers: 4}}
faults: [{kind: stopConsumers, queue: mails, at: 170s}]
budgets: [{id: late, figure: lateRecords, of: mails, max: 10%}]
