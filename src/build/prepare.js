// npm runs this after it has installed a checkout without a build.
await import("./build.js");

// `npm ci` and `npm cit` prepare a clone, which needs no declarations. For a git address, npm runs `npm install` and packs the result.
if (!["ci", "install-ci-test"].includes(process.env.npm_command)) await import("./declarations.js");
