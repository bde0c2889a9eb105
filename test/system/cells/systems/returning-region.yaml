version: 1
name: A region comes back
defaults: neutral
run: {to: 2min}
client: {retries: 0}
regions: [{id: a, users: 100%, campuses: [a1, a2]}, {id: b, users: 0%, campuses: [b1]}]
access: {elsewhere: 10s}
sets: {elsewhere: 10s, storage: {write: 1, placement: [0, 1, 0], regions: [0, 0, 1], failover: {decidedBy: outside}}}
traffic: {pay: {background: [{rate: 50/s}]}}
requests: {pay: {does: [write: 1]}}
faults: [{kind: loseRegion, region: a, at: 20s, for: 40s}]
budgets: [{id: back, figure: recovery, fault: loseRegion, good: 95%, max: 30s}]
