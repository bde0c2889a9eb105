# Expected: no verdict, and a note that the fault does nothing, because proxy has no logic or wait of its own.
version: 1
defaults: neutral
run: {from: 2026-11-27 20:00, to: 3min}
traffic: {buy: {background: [{from: 0s, to: 3min, rate: 100/s}]}}
name: slow-proxy
requests: {buy: {does: [call: proxy]}}
services:
  proxy: {servers: 2, cores: 2, threads: 25, does: [call: shop]}
  shop: {servers: 2, cores: 2, threads: 25, does: [logic: 20ms]}
faults: [{kind: grayService, service: proxy, slower: 1000, at: 30s, for: 1min}]
