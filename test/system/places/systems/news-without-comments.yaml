# Expected: pass; 100 %: load goes from 120 % to 40 % once the rung is taken
version: 1
name: news without comments
defaults: neutral
run: {from: 2026-11-27 20:00, to: 2min}
client: {retries: 0}
sets: {count: 1, logic: {servers: 2}}
ladder: {window: 5s, rungs: [{name: no comments, gives: comments, "on": 85%, "off": 25%}]}
traffic: {article: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {article: {does: [logic: 8ms, {part: comments, does: [logic: 16ms]}]}}
budgets: [{id: up, figure: availability, when: {from: 30s, to: 2min}, min: 99%}]
