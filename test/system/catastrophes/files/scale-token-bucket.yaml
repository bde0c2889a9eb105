version: 1
name: scale token bucket
defaults: neutral
run: {to: 1min, scale: 1/10}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 250/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 2, threads: none, overload: {kind: tokenBucket, rate: 50/s, burst: 5}, does: [wait: 20ms]}}
budgets: [{id: up, figure: availability, min: 95%}]
