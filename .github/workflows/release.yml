# docs/contributing/release.md lists the variables and secrets.
name: Release
on:
  push:
    tags: ["v[0-9]*"]
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/debian.yml
    with:
      command: .ci/run
      name: jdk-17
  build:
    uses: ./.github/workflows/debian.yml
    with:
      command: tools/release
      name: release
      result: target/release
  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    env:
      RELEASE_IMAGES: ${{ vars.RELEASE_IMAGES }}
      RELEASE_REPOSITORY: ${{ vars.RELEASE_REPOSITORY }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: target/release
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          server-id: release
          server-username: MAVEN_USER
          server-password: MAVEN_PASSWORD
      - if: env.RELEASE_IMAGES != ''
        run: |
          skopeo login --username "$REGISTRY_USER" --password-stdin "${RELEASE_IMAGES%%/*}" <<< "$REGISTRY_PASSWORD"
          tools/publish-release target/release images
        env:
          REGISTRY_USER: ${{ secrets.REGISTRY_USER }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
      - if: env.RELEASE_REPOSITORY != ''
        run: tools/publish-release target/release maven
        env:
          MAVEN_USER: ${{ secrets.MAVEN_USER }}
          MAVEN_PASSWORD: ${{ secrets.MAVEN_PASSWORD }}
      - run: tools/publish-release target/release github
        env:
          GH_TOKEN: ${{ github.token }}
