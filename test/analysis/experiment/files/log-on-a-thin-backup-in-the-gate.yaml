# Expected: fail (or no verdict) for the main line. 4 Mbps of log meet a backup of 2 Mbps: the lag grows by 0.5 s each second, and passes 60 s after two minutes.
version: 1
name: log on a thin backup in the gate
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min}
client: {retries: 0}
regions: [{id: fra, users: 100%, campuses: [fra-1]}, {id: lon, users: 0%, campuses: [lon-1]}]
lines:
  - {id: main, between: [fra, lon], bandwidth: 100Mbps, delay: 8ms}
  - {id: backup, between: [fra, lon], bandwidth: 2Mbps, delay: 12ms}
traffic: {save: {background: [{from: 0s, to: 3min, rate: 25/s}]}}
requests: {save: {does: [call: app]}}
services: {app: {servers: {fra: 2}, threads: 50, cores: 2, does: [logic: 5ms, call: db/put]}}
databases:
  db: {primary: fra-1, replicas: [{in: lon-1}], logBytes: 20kB, cores: 4, writes: {put: [wait: 5ms]}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: lag, figure: lag, of: db, max: 60s}
failures: {survive: [line]}
