version: 1
name: A primary is isolated for five seconds
defaults: neutral
run: {to: 60s}
client: {retries: 0}
sets: {storage: {failover: {decidedBy: outside}}}
traffic: {pay: {background: [{rate: 20/s}]}}
requests: {pay: {does: [write: 1]}}
faults: [{kind: isolateCampus, idc: main-1, at: 10s, for: 5s}]
budgets: [{id: up, figure: availability, when: {from: 20s, to: 60s}, min: 99%}]
