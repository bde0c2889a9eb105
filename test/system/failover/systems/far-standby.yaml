# Half of the users move to a region that is 100 ms away, each way.
version: 1
name: sydney served from virginia
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
client: {retries: 0}
regions: [{id: us, users: 50%, campuses: [us-a]}, {id: au, users: 50%, campuses: [au-a]}]
lines: [{id: pacific, between: [us, au], bandwidth: 1Gbps, delay: 100ms}]
access: {elsewhere: 20s}
traffic: {move: {background: [{from: 0s, to: 3min, rate: 40/s}]}}
requests: {move: {does: [call: game]}}
services: {game: {servers: {us: 2, au: 2}, threads: 100, cores: 2, does: [logic: 5ms]}}
faults: [{kind: loseRegion, region: au, at: 30s}]
budgets: [{id: playable, figure: latency, step: move, quantile: 75%, max: 150ms, when: {from: 70s, to: 3min}}]
