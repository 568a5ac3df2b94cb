# A tag such as v0.4.0 publishes the images, and drafts a release with the packages.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
        with: {persist-credentials: false}
      - run: CONTAINER_ENGINE=docker LARDER_IMAGE="ghcr.io/${GITHUB_REPOSITORY,,}" scripts/release
      - name: The tag is the programs' version
        run: ls ".build/dist/images-${GITHUB_REF_NAME#v}-${{ matrix.architecture }}.tar.gz"
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.architecture }}
          path: .build/dist/*
          include-hidden-files: true
          if-no-files-found: error

  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v4
        with: {merge-multiple: true}
      - run: sha256sum --check SHA256SUMS-*
      - name: Push each architecture, and then one name for both
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          version="${GITHUB_REF_NAME#v}"
          images=("ghcr.io/${GITHUB_REPOSITORY,,}"{,-servers,-caddy})
          for architecture in amd64 arm64; do
            docker load --input "images-$version-$architecture.tar.gz"
            for image in "${images[@]}"; do
              docker tag "$image:$version" "$image:$version-$architecture"
              docker push "$image:$version-$architecture"
            done
          done
          for image in "${images[@]}"; do
            docker buildx imagetools create --tag "$image:$version" "$image:$version"-{amd64,arm64}
          done
      - run: gh release create "$GITHUB_REF_NAME" --draft --title "Larder ${GITHUB_REF_NAME#v}" --notes "See CHANGELOG.md." ./*
