/** The scenario that `hongbao init` writes: five minutes around the gala's peak, with only the keys that differ from it. */
export function scenarioTemplate(): string {
  return TEMPLATE;
}

const TEMPLATE = `# Five minutes around the peak of 22:30, with the line between the two cities cut for a minute.
# Omitted keys have the values of the 2015 gala. "hongbao keys" explains all keys.
version: 1
name: My evening
description: A shake round at 22:30 while the main line is cut
run:
  from: 2015-02-18 22:29
  to: "22:34"
  scale: 1/1000           # simulates 1 in 1,000 requests
  seed: first try
traffic:
  shake:                  # how often users shake their phones
    background:
      - {from: "22:29", to: "22:34", rate: 0.1M/s}
    rounds:
      - {name: the round, at: "22:30", frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 8M/s}, {after: 3min, rate: 2M/s, approach: exponential}]}
  send:                   # packets that users send each other
    background:
      - {from: "22:29", to: "22:34", rate: 2k/s}
faults:
  - {kind: cutLine, line: sz-sh-main, at: "22:31", for: 1min}
budgets:                  # SLOs, which "hongbao check" checks
  - {id: shake-smooth, figure: latency, step: shake, quantile: 99%, max: 5s}
  - {id: core, figure: availability, min: 99%}      # of shake, open and share requests
  - {id: back-soon, figure: recovery, fault: cutLine, steps: whole, max: 15s}
`;

/** The scenario that `hongbao init --own` writes: a small modern system with its own requests, ready to run. */
export function ownTemplate(): string {
  return OWN_TEMPLATE;
}

const OWN_TEMPLATE = `# Your own system: its request types, the work for each request, and its servers.
# Change a line, then: hongbao run FILE. Omitted keys have defaults; "hongbao validate FILE" names the important ones.
version: 1
name: Our shop
defaults: neutral             # omitted keys have the values of a modern system
run: {from: 2026-01-01 09:00, to: 10min}

regions:                      # each region's share of users, and its data centres (\`campuses\`)
  - {id: east, users: 60%, campuses: [east-1, east-2]}
  - {id: west, users: 40%, campuses: [west-1]}
carriers:
  mix: {wifi: 60%, 4g: 40%}
access: {servers: {east: 4, west: 2}}        # access servers (API gateways), behind a load balancer in each region
services:                     # called by access servers and each other; a request occupies a thread until its response
  shop:
    servers: {east: 4, west: 2}
    threads: 100
    cores: 4
    does:
      browse: [logic: 2ms, {call: db/product, from: nearest}]
      order: [logic: 5ms, call: db/order, publish: mails]
      pay: [call: provider, call: db/order]
    calls: {provider: {timeout: 3s}, db: {pool: 10, whenFull: wait, whenDown: wait, timeout: 2s}}
databases:
  db:
    primary: east-1
    replicas: [{in: east-2, sync: true}, {in: west-1}]
    failover: 20s             # time until a replica has taken over
    ackTimeout: 10s           # how long a commit waits for the synchronous replica
    reads: {product: [wait: 2ms]}
    writes: {order: [wait: 5ms]}
queues: {mails: {consumers: {all: 4}, serviceTime: 50ms}}     # four workers send mails
partners: {provider: {serviceTime: {lognormal: {median: 300ms, p99: 1s}}}}       # external services

traffic:                      # requests over time; from a dashboard: {file: traffic.csv, unit: /s}
  browse: {background: [{rate: 500/s}]}
  order: {background: [{rate: 50/s}]}
requests:
  browse: {does: [call: shop/browse]}
  order:
    does: [call: shop/order]
    then: [{request: pay, share: 80%, after: {lognormal: {median: 20s, p99: 2min}}}]
  pay: {does: [call: shop/pay]}

faults:
  - {kind: loseServers, service: db, in: east-1, at: 5min, for: 1min}
budgets:                      # SLOs, which "hongbao check FILE" checks
  - {id: order-fast, figure: latency, step: order, quantile: 90%, max: 1s}     # measured at the client; use "clock: service" for the latency on your dashboard
  - {id: core, figure: availability, min: 98%}
  - {id: writes-back, figure: rto, of: db, max: 30s}
`;
