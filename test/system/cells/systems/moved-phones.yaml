version: 1
name: Users on 3G move to a standby
defaults: neutral
run: {to: 60s}
client: {retries: 0}
regions: [{id: a, users: 100%, campuses: [a1], mix: {wifi: 5%, 4g: 5%, 3g: 90%, 2g: 0%}}, {id: b, users: 0%, campuses: [b1]}]
access: {elsewhere: 5s}
traffic: {page: {background: [{rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: {a: 2, b: 2}, threads: 50, does: [logic: 5ms]}}
faults: [{kind: loseRegion, region: a, at: 20s}]
budgets: [{id: fast, figure: latency, step: page, quantile: 50%, when: {from: 30s, to: 60s}, max: 150ms}]
