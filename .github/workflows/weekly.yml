# Runs the checks that take too long for each push.
name: Weekly
on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        command: [slow --full, sanitize address, sanitize thread]
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: debian:12
      options: --init --privileged # some tests mount small file systems
    steps:
      - name: Install what the actions need
        run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the linter tells new files from exempt ones by the history
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"

      - run: packaging/dev ${{ matrix.command }}
