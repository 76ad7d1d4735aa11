# Checks each change, and drafts a release for a version tag such as v3.0.0.
# This workflow passes actionlint, but has not run on GitHub.
name: Build

on:
  pull_request:
  push:
    branches: [main]
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {debian: 12, script: .ci/run}
          - {debian: 13, script: PRESET=dev tests/run --all} # The format check depends on Debian 12's version of clang-format.
    runs-on: ubuntu-24.04
    container:
      image: debian:${{ matrix.debian }}
      options: --init --cap-add SYS_PTRACE --shm-size 4g
      env:
        LANG: C.UTF-8
    steps:
      - name: Install Git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # .ci/lint-new reads the history.
      - run: ${{ matrix.script }}

  newest:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - uses: mamba-org/setup-micromamba@v2
      - run: DAYBOOK_CONDA=1 PRESET=newest tests/run --all

  container:
    runs-on: ubuntu-24.04
    defaults:
      run:
        working-directory: resources/packaging/container
    steps:
      - uses: actions/checkout@v5
      - run: DAYBOOK_HOST=example.org docker compose build
      - run: docker compose --file home.yaml up --wait # Waits for the health check.

  linux:
    if: github.ref_type == 'tag'
    strategy:
      matrix:
        include:
          - {debian: 12, files: '*'} # The archive comes from the release with the oldest glibc.
          - {debian: 13, files: '*.deb*'}
    runs-on: ubuntu-24.04
    container:
      image: debian:${{ matrix.debian }}
      options: --init --privileged # The package test mounts file systems.
    steps:
      - uses: actions/checkout@v5
      - run: resources/packaging/run
      - run: tests/deployment/packages build/packages
      - uses: actions/upload-artifact@v6
        with:
          name: debian-${{ matrix.debian }}
          path: build/packages/${{ matrix.files }}
          if-no-files-found: error

  windows:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    container:
      image: debian:13
      options: --init
      env:
        LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
      - run: resources/packaging/windows/run
      - run: resources/packaging/windows/run test
      - uses: actions/upload-artifact@v6
        with:
          name: windows
          path: build/packages/*.exe*
          if-no-files-found: error

  release:
    needs: [check, newest, container, linux, windows]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v7
        with:
          path: packages
          merge-multiple: true
      - name: Draft the release
        working-directory: packages
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          version=${GITHUB_REF_NAME#v}
          ls "daybook-$version-linux-x86_64.tar.gz" # Fails if the tag differs from the project's version.
          sha256sum --check ./*.sha256
          awk -v version="$version" '/^## / { found = $2 == version; next } found' ../resources/docs/changelog.md |
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Daybook $version" --notes-file - ./*
