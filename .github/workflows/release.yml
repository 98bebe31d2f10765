# Publishes the tag vX.Y.Z: the packages as assets of a release, and the image on ghcr.io.
# Only the first job compiles or runs the project's scripts, and it can write nothing.
name: Release

on:
  push:
    tags: ['v*']

permissions: {}

defaults:
  run:
    shell: bash

jobs:
  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container: swift:6.3-bookworm
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Check that the tag is the version
        run: |
          version=$(sed -n 's/.*let text = "\(.*\)"/\1/p' Sources/Base/Primitives/Identifiers/ProgramVersion.swift)
          [ "$GITHUB_REF_NAME" = "v$version" ] || { echo "::error::The tag is $GITHUB_REF_NAME, but the version is $version."; exit 1; }
      - name: Build the packages
        env:
          CASECLUSTER_MAINTAINER: ${{ vars.CASECLUSTER_MAINTAINER }}
        run: |
          Deploy/Scripts/package
          mv .build/packages packages
          cd packages
          sha256sum -- *.deb *.tar.gz >SHA256SUMS
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: packages
          if-no-files-found: error

  image:
    needs: package
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          name: packages
          path: packages
      - name: Build the image from the Debian package, and push it
        env:
          TOKEN: ${{ github.token }}
        run: |
          version=${GITHUB_REF_NAME#v}
          image=ghcr.io/${GITHUB_REPOSITORY,,}:$version
          docker build --file Deploy/Container/Containerfile --build-context package=packages --tag "$image" \
            --label "org.opencontainers.image.version=$version" --label "org.opencontainers.image.revision=$GITHUB_SHA" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .
          [ "$(docker run --rm "$image" --version)" = "$version" ]
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker push "$image"

  # Last, so that a release is announced only when its image exists.
  release:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: packages
          path: packages
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          version=${GITHUB_REF_NAME#v}
          log=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/Deploy/Guide/CHANGELOG.md
          gh release create "$GITHUB_REF_NAME" packages/* --verify-tag --title "CaseCluster $version" \
            --notes "See the [change log]($log). The image is \`ghcr.io/${GITHUB_REPOSITORY,,}:$version\`."
