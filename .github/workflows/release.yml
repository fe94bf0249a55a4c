# A tag such as v0.7.0 builds the files of a release, and attaches them to a draft. A maintainer tests and publishes it.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions: {}

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    permissions:
      contents: read
    container:
      # The oldest Debian that the programs must run on, since they need its C library.
      image: rust:1.100-bookworm
      # Buildah mounts file systems while it builds the image.
      options: --privileged
    env:
      DEBIAN_FRONTEND: noninteractive
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # The workspace belongs to the runner's user, and the programs take their commit from Git.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Compare the tag with the workspace's version
        run: |
          version=$(sed -n 's/^version = "\(.*\)"/\1/p' Cargo.toml)
          [ "$GITHUB_REF_NAME" = "v$version" ] || { echo "the tag is $GITHUB_REF_NAME, but the version is $version" >&2; exit 1; }
      # `make release` would go on without Buildah, and leave the image out.
      - run: scripts/set-up release
      - run: make release
      - uses: actions/upload-artifact@v6
        with:
          name: download
          path: target/download
          if-no-files-found: error

  # Only this job may write to the repository, and it runs no code of the project or its dependencies.
  draft:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: download
          path: download
      - name: Create a draft with the files
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" download/* --draft --verify-tag \
            --title "Live Drops ${GITHUB_REF_NAME#v}" --notes "CHANGELOG.md in the archive says what has changed, and how to upgrade."
