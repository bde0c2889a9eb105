# A smaller back-off retries sooner, so it is no advice against a rate limit.
x-expect:
  - ask: settings
    fixes:
      none: {keys: "*.backOff"}

version: 1
name: quota
defaults: neutral
run: {from: 2026-04-14 11:00, to: "11:03"}
client: {retries: 0}
traffic: {quote: {background: [{from: "11:00", to: "11:03", rate: 12/s}, {from: "11:00:40", to: "11:01:20", rate: 14/s}]}}
requests: {quote: {does: [{call: web}]}}
services:
  web:
    servers: 2
    cores: 2
    threads: 20
    queue: 20
    does: [{logic: 10ms}, {call: carrier}]
    calls: {carrier: {timeout: 2s, retries: 2, retryPause: 200ms, backOff: 8, breaker: {failures: 50%}}}
partners: {carrier: {serviceTime: 200ms, limit: 20/s, whenFull: refuse}}
budgets: [{id: ok, figure: availability, min: 99%}, {id: fast, figure: latency, step: quote, quantile: 95%, max: 1s}]
