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
      command: .ci/run all
      name: test
  build:
    uses: ./.github/workflows/debian.yml
    with:
      command: tools/release --check
      name: release
      result: target/release
  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: write
      packages: write
    env:
      RELEASE_REPOSITORY: ${{ vars.RELEASE_REPOSITORY }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: target/release
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          server-id: release
          server-username: MAVEN_USER
          server-password: MAVEN_PASSWORD
      - run: tools/programs/maven-program >> "$GITHUB_PATH"
      - name: Refuse a tag that was released before
        run: |
          released=$(gh api --paginate "repos/$GITHUB_REPOSITORY/releases" --jq '.[].tag_name')
          if grep -qxF "$GITHUB_REF_NAME" <<< "$released"; then
            echo "$GITHUB_REF_NAME has a release already: choose a new version" >&2
            exit 1
          fi
        env:
          GH_TOKEN: ${{ github.token }}
      # first, because the portal may refuse the bundle, and makes nothing public by itself
      - name: Upload to Maven Central
        if: vars.RELEASE_CENTRAL == 'true'
        run: |
          gpg --batch --import <<< "$SIGNING_KEY"
          tools/releasing/publish-release target/release central
        env:
          CENTRAL_USER: ${{ secrets.CENTRAL_USER }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          SIGNING_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
      - name: Push the images and the chart
        run: |
          host=$(cut -d/ -f1 target/release/REGISTRY)
          # no other registry may get the workflow's token
          if [ "$host" = ghcr.io ] && [ -z "$REGISTRY_PASSWORD" ]; then
            REGISTRY_USER=$GITHUB_ACTOR REGISTRY_PASSWORD=$GH_TOKEN
          fi
          skopeo login --username "$REGISTRY_USER" --password-stdin "$host" <<< "$REGISTRY_PASSWORD"
          helm registry login --username "$REGISTRY_USER" --password-stdin "$host" <<< "$REGISTRY_PASSWORD"
          tools/releasing/publish-release target/release images
          tools/releasing/publish-release target/release chart
        env:
          GH_TOKEN: ${{ github.token }}
          REGISTRY_USER: ${{ secrets.REGISTRY_USER }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
      - if: env.RELEASE_REPOSITORY != ''
        run: tools/releasing/publish-release target/release maven
        env:
          MAVEN_USER: ${{ secrets.MAVEN_USER }}
          MAVEN_PASSWORD: ${{ secrets.MAVEN_PASSWORD }}
      - run: tools/releasing/publish-release target/release github
        env:
          GH_TOKEN: ${{ github.token }}
