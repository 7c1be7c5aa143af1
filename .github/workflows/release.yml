# Builds and tests the fully optimized programs of a tag, and attaches them to a draft of its release.
# See resources/docs/development/releasing.md.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  programs:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      image: debian:12
      options: --init --privileged # some tests mount small file systems
    env:
      SEGLENS_OPTIMIZE_ALL: "ON"
    steps:
      - name: Install what the actions need
        run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the version of a package counts the commits
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      - run: packaging/release-files check-tag "$GITHUB_REF_NAME"

      - name: Run the quick and the slow suites
        run: packaging/dev test -R .
      - run: packaging/dev packages
      - run: packaging/dev bundle
      - run: packaging/dev image
      - run: packaging/dev static arm64
      - name: Compare the static program with the tested one
        run: SEGLENS_CONTAINER=no tests/system/empty_root build/static/bin/seglens build/release/bin/seglens

      - uses: actions/upload-artifact@v4
        with:
          name: programs
          if-no-files-found: error
          path: |
            build/packages/*.deb
            build/bundle/*.tar.xz
            build/image/seglens.tar
            build/static/bin/seglens
            build/static-arm64/bin/seglens

  browser-image:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: docker build -t seglens-web --build-arg SEGLENS_OPTIMIZE_ALL=ON -f packaging/web/Containerfile .
      - name: Open the demo in the image
        run: >
          docker run --rm -e HOME=/tmp -e QT_QPA_PLATFORM=offscreen --entrypoint seglens-gui seglens-web
          --demo --screenshot /tmp/demo.png
      - run: mkdir -p build && docker save -o build/seglens-web.tar seglens-web
      - uses: actions/upload-artifact@v4
        with:
          name: browser-image
          if-no-files-found: error
          path: build/seglens-web.tar

  attach:
    needs: [programs, browser-image]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          path: build
          merge-multiple: true
      - run: packaging/release-files gather build build/dist
      - run: packaging/release-files notes "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" >build/notes.md
      - name: Attach the files
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          tag=$GITHUB_REF_NAME
          if ! gh release view "$tag" >/dev/null 2>&1; then
            gh release create "$tag" --draft --verify-tag --title "Seglens ${tag#v}" --notes-file build/notes.md
          fi
          gh release upload "$tag" --clobber build/dist/*
