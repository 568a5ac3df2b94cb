# Runs every test on each push, with the build cache of the last run.
name: test

on:
  push:
    branches: ["**"]

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: swift:6.3.1-bookworm
      # The tests keep their servers' data in /dev/shm, and need ::1 and a process that reaps orphans.
      options: --init --shm-size=10g --sysctl net.ipv6.conf.all.disable_ipv6=0
    env:
      XDG_CACHE_HOME: /var/cache/tests
      LARDER_CACHE_MB: 6000
    steps:
      - uses: actions/checkout@v4
        with: {persist-credentials: false}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache/restore@v4
        with:
          path: /var/cache/tests/larder
          key: build-${{ runner.arch }}-${{ github.sha }}
          restore-keys: build-${{ runner.arch }}-
      - run: scripts/test
      - uses: actions/cache/save@v4
        if: ${{ !cancelled() }}
        with:
          path: /var/cache/tests/larder
          key: build-${{ runner.arch }}-${{ github.sha }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs
          path: |
            .build/build.log
            .build/tests/*.log
            .build/tests/browser
          include-hidden-files: true

  # This job has not run yet.
  apple:
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
        with: {persist-credentials: false}
      - name: Build LarderKit and its example for macOS 15
        run: swift build
      - name: Build LarderKit for iOS 18
        run: swift build --target LarderKit --triple arm64-apple-ios18.0 --sdk "$(xcrun --sdk iphoneos --show-sdk-path)"
