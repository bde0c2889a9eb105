version: 1
name: One region never masks
defaults: neutral
run: {to: 1min}
client: {retries: 0}
regions: [{id: home, users: 60%, campuses: [h1, h2, h3]}, {id: overseas, users: 40%, campuses: [o1], orders: home}]
sets: {count: 3, createTries: 1}
traffic: {pay: {background: [{rate: 300/s}]}}
requests: {pay: {home: new, does: [write: 1]}}
faults: [{kind: setDatabaseDown, set: set-00, hangs: true, at: 20s}]
budgets: [{id: masked, figure: timeToMask, fault: setDatabaseDown, max: 5s}]
