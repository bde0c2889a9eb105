version: 1
name: A rule on the wait in a set
defaults: neutral
run: {to: 60s}
client: {retries: 0}
sets: {storage: {reads: 100/s}}
traffic: {page: {background: [{rate: 60/s}]}}
requests: {page: {does: [read: 1, {part: tips, does: [read: 1]}]}}
ladder:
  window: 5s
  dwell: 60s
  rungs: [{name: tips, gives: tips, also: [{trigger: queueWait, "on": 100ms, "off": 20ms}]}]
budgets: [{id: up, figure: availability, when: {from: 20s, to: 60s}, min: 99%}]
