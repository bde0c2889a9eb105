# Expected: no pass: prices lives in set-01, whose lost cache fails all requests.
version: 1
name: gate second item
defaults: neutral
run: {to: 2min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 1h, rate: 10/s}]}}
requests: {get: {does: [read: prices]}}
items: {banner: {}, prices: {}}
sets: {count: 2, cache: {hit: 99%}, storage: {reads: 3/s}}
budgets: [{id: up, figure: availability, min: 90%}]
failures: {survive: [cache]}
