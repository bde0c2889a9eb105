# Closed clients use any number of servers, so the fix is the fewest that meet the budget.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {services.node.servers: "7"}, meets: fast}

version: 1
name: small
defaults: neutral
run: {to: 20s}
traffic: {list: {closed: {clients: 50, think: 0s}}}
requests: {list: {does: [call: node]}}
services: {node: {servers: 2, threads: none, cores: 1, does: [logic: 120ms]}}
budgets: [{id: fast, figure: latency, step: list, quantile: 95%, max: 1s}]
