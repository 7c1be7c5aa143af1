# Runs the README's test command.
name: Test
on:
  push:
    branches: ["**"] # a tag is tested by release.yml
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      image: debian:12
      options: --init --privileged # some tests mount small file systems
    env:
      CCACHE_DIR: /var/cache/ccache
      CCACHE_MAXSIZE: 1G
    steps:
      # The tests install zstd. If it were missing here, the cache would be looked up in another format than it is saved in.
      - name: Install what the actions need
        run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates zstd
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"

      - uses: actions/cache/restore@v4
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - run: packaging/dev test
      - uses: actions/cache/save@v4
        if: ${{ !cancelled() }} # the fix for a failed test needs the same objects
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-${{ github.sha }}
