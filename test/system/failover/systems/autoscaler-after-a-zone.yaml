# After the loss of a zone, 2 servers get the work of 2.3, and the mean of all 4 is below the target.
version: 1
name: autoscaler after a zone
defaults: neutral
run: {from: 2027-03-01 10:00, to: 15min}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [eu-a, eu-b]}]
traffic: {page: {background: [{from: 0s, to: 15min, rate: 46/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 10, cores: 1, health: {every: 2s, failures: 2}, start: {takes: 20s}, scaling: {min: 4, max: 12, target: 60%}, does: [logic: 50ms]}
faults: [{kind: loseIdc, idc: eu-b, at: 30s}]
budgets: [{id: later, figure: availability, when: {from: 10min, to: 15min}, min: 99%}]
