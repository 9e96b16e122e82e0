# Fails if a library in the SBOM of the ringsim command has an advisory that osv-scanner.toml does not list.
name: Advisories

on:
  schedule:
    - cron: "43 4 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
      - name: Install OSV-Scanner
        run: micromamba create -y -q -p "$RUNNER_TEMP/osv" --override-channels -c conda-forge osv-scanner=2
      - name: Build the SBOM
        run: mvn -B -Prelease package -Dquick
      - name: Check the SBOM
        run: |
          "$RUNNER_TEMP/osv/bin/osv-scanner" scan source --config .github/osv-scanner.toml --lockfile sim-scenarios/target/release/*.cdx.json
