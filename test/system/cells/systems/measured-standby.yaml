version: 1
name: Measured traffic of a standby
defaults: neutral
run: {to: 20s}
regions: [{id: a, users: 100%, campuses: [a1]}, {id: b, users: 0%, campuses: [b1]}]
traffic: {pay: {measured: [{from: 0s, to: 20s, rate: 10/s, region: a}, {from: 0s, to: 20s, rate: 0/s, region: b}]}}
requests: {pay: {does: [write: 1]}}
budgets: [{id: up, figure: availability, min: 99%}]
