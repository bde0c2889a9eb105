# At 20 writes a second and a delay of 0.75 ms, the replica has every write in 98 % of all failures.
version: 1
name: lagmax of zero
defaults: neutral
run: {from: 2027-03-01 10:00, to: 30s}

regions: [{id: eu, users: 100%, campuses: [a, b]}]
client: {retries: 0}
traffic: {book: {background: [{rate: 20/s}]}}
requests: {book: {does: [call: api], timeout: 5s}}
services:
  api: {servers: 4, threads: 50, cores: 2, does: [logic: 5ms, call: db/book], calls: {db: {timeout: 2s}}}
databases:
  db: {primary: a, replicas: [{in: b, sync: false}], failover: 15s, promotion: {lagMax: 0B}, cores: 2, writes: {book: [wait: 5ms]}}
faults:
  - {kind: loseServers, service: db, servers: 1, at: 5s}
budgets:
  - {id: down, figure: rto, of: db, max: 30s}
