name: Publish

# Only on request: a repository that has not turned on Pages would fail with every push.
on: workflow_dispatch

permissions: {}

concurrency:
  group: pages

jobs:
  # The build runs the code of dependencies, so it has no right to publish.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run build
      # An artifact is served as it is. Publishing from a branch would run Jekyll, which drops assets/_*.js.
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
