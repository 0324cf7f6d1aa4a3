# Runs one script of the repository as root on Debian 12. The other workflows call this one.
name: Debian
on:
  workflow_call:
    inputs:
      command:
        description: A script and its arguments, separated by spaces
        type: string
        required: true
      name:
        description: Names the uploaded files; unique in a run
        type: string
        required: true
      graalvm:
        description: Whether the script needs GRAALVM_HOME
        type: boolean
        default: false
      minutes:
        type: number
        # with an empty cache, .ci/run all first builds Kubernetes, etcd and the last release
        default: 180
      result:
        description: A folder to upload if the script succeeds
        type: string
        default: ""
permissions:
  contents: read
jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.minutes }}
    container:
      # Kubernetes 1.38 is built from its module.
      image: golang:1.27-bookworm
      # Tests mount file systems, create namespaces and cgroups, and leave processes for an init to reap.
      options: --privileged --init --cgroupns=host --shm-size=1g
      # containerd cannot put its overlay file systems on the container's own
      volumes:
        - /tmp
    defaults:
      run:
        shell: bash
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # the tests build the last release from git history
          fetch-depth: 0
      # git trusts only a checkout of its own user. Pods of other users must be able to read the programs in the cache.
      - run: |
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
          echo "OPERATORLIB_CACHE=/var/cache/operatorlib" >> "$GITHUB_ENV"
      - run: tools/programs/prepare-debian
      # the tests run the quickstart and the tutorials without root
      - run: sysctl -e -w kernel.apparmor_restrict_unprivileged_userns=0
      # before the JDK of the build, which must come first in PATH
      - if: inputs.graalvm
        uses: graalvm/setup-graalvm@v1
        with:
          distribution: graalvm-community
          java-version: 25.0.2
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: tools/programs/maven-program >> "$GITHUB_PATH"
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/cache@v5
        with:
          path: /root/.m2/repository
          key: maven-${{ inputs.name }}-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-${{ inputs.name }}-
      # All jobs share one cache of programs. A saved cache cannot grow, so main saves it with all of them.
      - id: programs
        uses: actions/cache/restore@v5
        with:
          path: /var/cache/operatorlib
          key: programs-${{ hashFiles('tools/*-binaries', 'tools/*-program*', 'tools/programs/*', 'tools/compatibility/*release*') }}
      - id: fetch
        if: steps.programs.outputs.cache-hit != 'true' && github.ref == 'refs/heads/main'
        run: tools/test-programs --all
        continue-on-error: true # the command fails by itself if it needs the missing program
      - if: steps.fetch.outcome == 'success'
        uses: actions/cache/save@v5
        with:
          path: /var/cache/operatorlib
          key: ${{ steps.programs.outputs.cache-primary-key }}
      - name: ${{ inputs.command }}
        run: |
          read -ra command <<< "$COMMAND"
          "${command[@]}"
        env:
          COMMAND: ${{ inputs.command }}
          # for tools/release
          RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}
          RELEASE_SCM: ${{ github.server_url }}/${{ github.repository }}.git
          RELEASE_DEVELOPER: ${{ github.repository_owner }}
          RELEASE_IMAGES: ${{ vars.RELEASE_IMAGES }}
          RELEASE_TAG: ${{ github.ref_type == 'tag' && github.ref_name || '' }}
      - if: inputs.result != ''
        uses: actions/upload-artifact@v7
        with:
          name: ${{ inputs.name }}
          path: ${{ inputs.result }}
          if-no-files-found: error
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ inputs.name }}-reports-${{ github.run_attempt }}
          path: |
            **/target/*-reports/
            **/target/chaos/
            target/ci/
          if-no-files-found: ignore
