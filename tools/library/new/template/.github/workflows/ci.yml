# Set the repository variable ORDAIN_GIT to the URL of Ordain's git repository. ORDAIN_REF may name
# a tag or commit.
name: CI
on:
  push:
  pull_request:
  schedule:
    - cron: '17 3 * * *' # every night

jobs:
  test:
    runs-on: ubuntu-24.04
    env:
      ORDAIN_GIT: ${{ vars.ORDAIN_GIT }}
      ORDAIN_REF: ${{ vars.ORDAIN_REF }}
    steps:
      - uses: actions/checkout@v6
      - name: Install the dependencies
        run: |
          sudo apt-get update
          sudo apt-get install -y cmake ninja-build libboost-dev nlohmann-json3-dev \
            libcli11-dev libxxhash-dev libfmt-dev libutfcpp-dev zlib1g-dev libarchive-dev libgtest-dev
      - name: Get Ordain
        run: |
          git clone "${ORDAIN_GIT:?set this repository variable}" "$RUNNER_TEMP/ordain"
          git -C "$RUNNER_TEMP/ordain" checkout "${ORDAIN_REF:-HEAD}"
      - name: Build
        run: |
          cmake -B build -G Ninja -DORDAIN_SOURCE="$RUNNER_TEMP/ordain" -DORDAIN_WHOLE=OFF
          cmake --build build
      - name: Test
        run: ctest --test-dir build --output-on-failure
      - name: Fuzz
        run: build/my_protocol fuzz my_protocol --seed random --time 2m
      - name: Keep the repros
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: ordain-failures
          path: ordain-failures
