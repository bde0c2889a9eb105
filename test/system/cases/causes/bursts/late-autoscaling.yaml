# If autoscaling is too late, the causes are the rise of the traffic and the time that new servers need to start.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: traffic.page.background.1.rate}
      has: {keys: services.web.start.takes}
    timeline: {event: scaling}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}, {from: 10s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 1, threads: 10, queue: 5, does: [wait: 200ms], start: {takes: 30s},
           scaling: {min: 1, max: 9, target: 60%, by: threads, every: 5s, add: 4}}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
