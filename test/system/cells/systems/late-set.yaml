version: 1
name: A set joins after a fault
defaults: neutral
run: {to: 90s}
client: {retries: 0}
sets: {count: 3, joins: [{at: 70s}]}
traffic: {pay: {background: [{rate: 200/s}]}}
requests: {pay: {home: new, does: [write: 1]}}
faults: [{kind: loseIdc, idc: main-1, at: 10s, for: 20s}]
budgets: [{id: masked, figure: timeToMask, fault: loseIdc, max: 5s}]
