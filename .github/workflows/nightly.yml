name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [core, host, runs, simulator, commands, baselines, sessions, servers, upgrade, determinism, verification, akka, examples, chaos, hosts, recipes, store, recorder, site]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0 # the part upgrade builds an earlier commit
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default. Cassandra 5.0, which the part recorder runs, needs JDK 17.
          java-version: |
            17
            25
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
      # The script installs packages, and the tests of deployed rings create network namespaces. Both need root.
      - name: Run .ci/nightly
        run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "CASSANDRA_JAVA_HOME=$JAVA_HOME_17_X64" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/nightly ${{ matrix.part }}
      - name: Return the files to the runner's user
        if: always()
        run: sudo chown -R "$USER" . "$HOME/.m2"
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: ${{ matrix.part }}
          path: |
            **/target/surefire-reports/
            **/target/ringsim/
            out/
