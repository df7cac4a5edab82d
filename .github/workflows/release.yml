# Attaches the native command line, the npm package and the site archives to the release of a tag such as v0.2.0.
# The tag must name the version in Cargo.toml, which npm/package.json repeats. .github/actions/rust/action.yml pins the compiler.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      release-tier: true

  native:
    strategy:
      matrix:
        include:
          # Debian 12 has an older glibc than the runners, so the program also starts on older systems.
          - { runner: ubuntu-latest, container: "rust:bookworm", name: linux-x86_64 }
          - { runner: macos-latest, name: macos-arm64 }
          - { runner: windows-latest, name: windows-x86_64 }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    env:
      ARCHIVE: faultline-${{ matrix.name }}
    steps:
      # Content files are compiled in, and their line endings are part of links.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v7
      - uses: ./.github/actions/rust
      - run: cargo build --profile dist --locked --package faultline
      - name: Check that the tag names this version, and that a search works
        run: |
          test "$(target/dist/faultline --version)" = "faultline ${GITHUB_REF_NAME#v}"
          target/dist/faultline explore --require-complete tests/programs/documents/payments.md
      - if: runner.os != 'Windows'
        run: tar --create --gzip --file "$ARCHIVE.tar.gz" LICENSE -C target/dist faultline
      - if: runner.os == 'Windows'
        run: 7z a "$ARCHIVE.zip" LICENSE ./target/dist/faultline.exe
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.name }}
          path: faultline-${{ matrix.name }}.*
          if-no-files-found: error

  packages:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/rust
      - run: sudo apt-get update --quiet=2 && sudo apt-get install --yes --quiet=2 --no-install-recommends fonts-noto-cjk
      - run: cargo xtask package
        env:
          FAULTLINE_SOURCE: ${{ github.server_url }}/${{ github.repository }}/tree/${{ github.ref_name }}
      - uses: ./action
        with:
          package: target/faultline.tgz
          paths: tests/programs/documents/payments.md
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            target/faultline.tgz
            target/faultline-site.zip
            target/faultline-embed.zip
          if-no-files-found: error

  release:
    needs: [test, native, packages]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - run: sha256sum faultline* >SHA256SUMS
      # An immutable release takes no file after it is published. The tag may also have been made together with its release.
      - run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" --clobber faultline* SHA256SUMS
          else
            gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes faultline* SHA256SUMS
          fi
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
