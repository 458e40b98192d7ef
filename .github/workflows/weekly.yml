name: Weekly

# What takes too long for every push: all cases instead of samples, new random histories, and the other browsers.
on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.command }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm run unit:thorough -- --shard 1/4
          - npm run unit:thorough -- --shard 2/4
          - npm run unit:thorough -- --shard 3/4
          - npm run unit:thorough -- --shard 4/4
          # `npm test` installs the browser and builds the app.
          - npm test && MODE=thorough npm run e2e
          - npm test && npm run e2e -- -c e2e/one-file
          - npm run swarm -- --runs 0 --sweep-minutes 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: ${{ matrix.command }}

  browsers:
    name: npm run e2e:browsers
    runs-on: ubuntu-24.04
    # The command installs Debian's Firefox and WebKit, which it can do only as root.
    container: node:26-bookworm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm run e2e:browsers
