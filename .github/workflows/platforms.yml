# What a developer runs on other systems than the one of .ci/run, and without root.
name: Platforms
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: platforms-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
defaults:
  run:
    shell: bash
jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025, ubuntu-24.04]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: tools/programs/maven-program >> "$GITHUB_PATH"
      - run: mvn -B -ntp --fail-at-end verify
      - name: Generate, test and package a project
        if: ${{ !cancelled() }}
        run: |
          mvn -B -q install -DskipTests -pl :operator-lib-bom,:operator-lib-testing,:operator-lib-native,:operator-archetype -am
          version=$(sed -n 's/^version=//p' operator-lib/archetype/target/maven-archiver/pom.properties | tr -d '\r')
          mkdir "$RUNNER_TEMP/my projects"
          cd "$RUNNER_TEMP/my projects"
          mvn -B -q archetype:generate -DarchetypeGroupId=io.operatorlib -DarchetypeArtifactId=operator-archetype \
            "-DarchetypeVersion=$version" -DgroupId=com.example -DartifactId=website-operator
          cd website-operator
          mvn -B -ntp -Papp package exec:java@manifest
          cd target/app
          java -Xshare:on @operator.args crds | grep 'name: websites'
      - name: The quickstart names the way to real etcd
        if: ${{ !cancelled() }}
        run: |
          if ./quickstart 2> refusal.log; then exit 1; fi
          grep -F "$ADVICE" refusal.log
        env:
          ADVICE: ${{ runner.os == 'Linux' && 'apparmor_restrict_unprivileged_userns=0' || 'That needs Linux' }}
      - name: The quickstart runs with that setting
        if: ${{ !cancelled() && runner.os == 'Linux' }}
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          ./quickstart
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.os }}-reports-${{ github.run_attempt }}
          path: "**/target/*-reports/"
          if-no-files-found: ignore
  devcontainer:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build -t operator-lib-dev .devcontainer
      - run: docker run --rm --privileged --init -v "$PWD:/src" -w /src operator-lib-dev ./quickstart
