version: 1
name: A region restarts with masked sets
defaults: neutral
run: {to: 60s}
client: {retries: 0}
sets: {count: 4, logic: {servers: 50}}
traffic: {pay: {background: [{rate: 600/s}]}}
requests: {pay: {home: new, does: [logic: 250ms, write: 1]}}
faults: [{kind: loseRegion, region: main, at: 10s, for: 20s}]
budgets: [{id: up, figure: availability, when: {from: 31s, to: 60s}, min: 99%}]
