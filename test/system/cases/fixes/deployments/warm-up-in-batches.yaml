# If new servers are slow at first, the advice is a restart in which each batch warms up, and cold servers get fewer
# requests.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first:
        set:
          faults.restartServers.batches: 4
          faults.restartServers.for: 40s
          services.feeds.choose: twoChoices

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {feed: {background: [{from: 0s, to: 60s, rate: 122/s}]}}
requests: {feed: {does: [call: feeds]}}
services:
  feeds: {servers: 4, threads: 16, cores: 2, does: [logic: 25ms], start: {takes: 1s, slower: 5, for: 9s}}
faults: [{kind: restartServers, service: feeds, batches: 2, at: 10s, for: 5s}]
budgets: [{id: feeds, figure: availability, min: 99%}]
