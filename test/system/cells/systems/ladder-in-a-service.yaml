version: 1
name: ladder in a service
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
ladder: {window: 5s, rungs: [{name: no ranking, gives: ranking, "on": 85%, "off": 25%}]}
traffic: {feed: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {feed: {does: [call: web]}}
services: {web: {servers: 2, threads: 20, cores: 1, does: [logic: 8ms, {part: ranking, does: [logic: 16ms]}]}}
budgets: [{id: up, figure: availability, when: {from: 30s, to: 2min}, min: 99%}]
