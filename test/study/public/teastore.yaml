# TeaStore at 120 requests/s: processor times, calls and CPU limits as published; see docs/evidence/public-data.md. Nothing is fitted.
version: 1
name: TeaStore
defaults: neutral
run: {from: 2026-01-01 10:00, to: 200s}
traffic:
  index: {background: [{from: 0s, to: 200s, rate: 15/s}]}
  login: {background: [{from: 0s, to: 200s, rate: 15/s}]}
  category: {background: [{from: 0s, to: 200s, rate: 15/s}]}
  product: {background: [{from: 0s, to: 200s, rate: 15/s}]}
  addToCart: {background: [{from: 0s, to: 200s, rate: 15/s}]}
  confirmOrder: {background: [{from: 0s, to: 200s, rate: 15/s}]}
  profile: {background: [{from: 0s, to: 200s, rate: 15/s}]}
  logout: {background: [{from: 0s, to: 200s, rate: 15/s}]}
requests:
  index: {does: [call: webui/index]}
  login: {does: [call: webui/login]}
  category: {does: [call: webui/category]}
  product: {does: [call: webui/product]}
  addToCart: {does: [call: webui/addToCart]}
  confirmOrder: {does: [call: webui/confirmOrder]}
  profile: {does: [call: webui/profile]}
  logout: {does: [call: webui/logout]}
access: {serviceTime: 1us}
services:
  webui:
    threads: 200
    cores: 0.6
    does:
      index: [logic: 2.268ms, call: persistence/categories, call: auth/check, call: image/web]
      login: [logic: 2.250ms, call: auth/login]
      category: [logic: 2.304ms, call: persistence/category, call: persistence/count, call: persistence/list, call: image/product, call: image/web, call: persistence/categories, call: auth/check]
      product: [logic: 2.236ms, call: persistence/categories, call: auth/check, call: persistence/product, call: recommender, call: image/product]
      addToCart: [logic: 2.272ms, call: auth/add]
      confirmOrder: [logic: 2.303ms, call: auth/order]
      profile: [logic: 2.239ms, call: auth/check, call: image/web, call: persistence/categories, call: persistence/user, call: persistence/orders]
      logout: [logic: 2.299ms, call: auth/logout]
  auth:
    threads: 200
    cores: 0.6
    does:
      check: [logic: 0.573ms]
      login: [logic: 11.64ms, call: persistence/user]
      logout: [logic: 0.373ms]
      add: [logic: 0.855ms, call: persistence/product]
      order: [logic: 2.166ms, call: persistence/create, call: persistence/item]
  persistence:
    threads: 200
    cores: 0.6
    does:
      categories: [logic: 0.589ms]
      category: [logic: 0.357ms]
      count: [logic: 0.525ms]
      list: [logic: 0.977ms]
      product: [logic: 0.467ms]
      user: [logic: 0.579ms]
      orders: [logic: 0.536ms]
      create: [logic: 0.559ms]
      item: [logic: 0.599ms]
  image: {threads: 200, cores: 0.6, does: {product: [logic: 0.339ms], web: [logic: 0.413ms]}}
  recommender: {threads: 200, cores: 0.6, does: [logic: 0.447ms]}
