version: 1
name: Two equally slow sets
defaults: neutral
run: {to: 130s}
client: {retries: 0}
sets: {count: 2}
traffic: {pay: {background: [{rate: 100/s}]}}
requests: {pay: {home: new, does: [logic: {exponential: 200ms}, write: 1]}}
faults: [{kind: setDatabaseDown, set: set-00, at: 20s, for: 5s}]
budgets: [{id: all-back, figure: blastRadius, when: {from: 70s, to: 130s}, max: 10%}]
