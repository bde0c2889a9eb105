# The rush before a second outage is in the course of the run, by its name.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline:
      - {event: rush, at: 19..21, text: "*mail*"}
      - {event: rush, at: 119..121, text: "*news*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 150s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  get:
    background: [{from: 0s, to: 150s, rate: 10/s}]
    rounds:
      - {name: mail, at: 20s, frames: [{after: 0s, rate: 60/s}, {after: 10s, rate: 60/s}]}
      - {name: news, at: 120s, frames: [{after: 0s, rate: 60/s}, {after: 10s, rate: 60/s}]}
requests: {get: {does: [{call: web}]}}
services: {web: {servers: 1, threads: 2, queue: 10, does: [{logic: 50ms}]}}
