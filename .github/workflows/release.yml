# Tests, builds and publishes a release when a tag such as v1.2.3 is pushed: docs/development/releasing.md.
name: release
on:
  push:
    tags: ['v[0-9]*']
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yml
    with: {all: true}

  build:
    runs-on: ubuntu-24.04
    # buildah needs to create namespaces; without an init process, ended processes stay as zombies and `down` waits for them
    container: {image: 'debian:13', options: --privileged --init}
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends buildah ca-certificates curl git golang-go jq openjdk-25-jdk-headless
      - uses: actions/checkout@v5.0.0
        with: {persist-credentials: false}
      - shell: bash
        run: |
          git config --global --add safe.directory "$PWD"
          home=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
          release/build --version "${GITHUB_REF_NAME#v}" --registry "ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" \
            --homepage "$home" --url "$home/releases/download/$GITHUB_REF_NAME"
          release/check target/release
      - uses: actions/upload-artifact@v4.6.2
        with: {name: release, path: target/release, compression-level: 0}

  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    permissions: {contents: write, packages: write}
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v5.0.0
        with: {name: release}
      - run: |
          sha256sum --check SHA256SUMS
          version=${GITHUB_REF_NAME#v}
          registry=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}
          skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for image in qonnect-agent qonnect-control qonnect-mover; do
            skopeo copy --all --preserve-digests "oci-archive:$image-$version.oci.tar" "docker://$registry/$image:$version"
          done
          for chart in ./*.tgz; do
            helm push "$chart" "oci://$registry/charts"
          done
          flags=()
          [[ $version != *-* ]] || flags=(--prerelease)
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --generate-notes "${flags[@]}" ./*
