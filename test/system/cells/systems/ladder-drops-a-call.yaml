version: 1
name: ladder drops a call
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
ladder: {window: 5s, rungs: [{name: no tips, gives: tips, "on": 85%, "off": 25%}]}
traffic: {home: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {home: {does: [call: api/page, {part: tips, does: [call: api/tips]}]}}
services: {api: {servers: 2, threads: 20, cores: 1, does: {page: [logic: 8ms, read: 1], tips: [logic: 16ms]}}}
budgets: [{id: up, figure: availability, when: {from: 30s, to: 2min}, min: 99%}]
