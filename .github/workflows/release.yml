# Builds the bundle, the static program, its container image and the Debian packages of a tag.
# This workflow has never run.
name: Release files
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:12
    env:
      SEGLENS_OPTIMIZE_ALL: "ON"
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: packaging/dev bundle
      - run: packaging/dev image
      - run: packaging/dev packages
      - uses: actions/upload-artifact@v4
        with:
          name: seglens
          path: |
            build/bundle/*.tar.xz
            build/static/bin/seglens
            build/image/seglens.tar
            build/packages/*.deb
