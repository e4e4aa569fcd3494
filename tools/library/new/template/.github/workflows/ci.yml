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
      # With these, ccache also caches the files that use precompiled headers.
      CCACHE_DEPEND: 1
      CCACHE_SLOPPINESS: pch_defines,time_macros,include_file_ctime,include_file_mtime
      CCACHE_COMPILERCHECK: content
    steps:
      - uses: actions/checkout@v6
      - name: Install the dependencies
        run: |
          sudo apt-get update
          sudo apt-get install -y ccache cmake ninja-build libboost-dev nlohmann-json3-dev \
            libcli11-dev libxxhash-dev libfmt-dev libutfcpp-dev zlib1g-dev libarchive-dev libgtest-dev
      - name: Get Ordain
        id: ordain
        run: |
          git clone "${ORDAIN_GIT:?set this repository variable}" "$RUNNER_TEMP/ordain"
          git -C "$RUNNER_TEMP/ordain" checkout "${ORDAIN_REF:-HEAD}"
          echo "commit=$(git -C "$RUNNER_TEMP/ordain" rev-parse HEAD)" >>"$GITHUB_OUTPUT"
          echo "image=$ImageVersion" >>"$GITHUB_OUTPUT"
          echo "CCACHE_DIR=$RUNNER_TEMP/ccache" >>"$GITHUB_ENV"
      - name: Restore the build of Ordain
        id: cache
        uses: actions/cache/restore@v5
        with:
          path: ${{ runner.temp }}/ccache
          # A new image may have another compiler, and a saved cache is never updated.
          key: ordain-${{ steps.ordain.outputs.commit }}-${{ steps.ordain.outputs.image }}
          restore-keys: ordain-${{ steps.ordain.outputs.commit }}-
      - name: Build
        run: |
          cmake -B build -G Ninja -DORDAIN_SOURCE="$RUNNER_TEMP/ordain" -DORDAIN_WHOLE=OFF \
            -DCMAKE_CXX_COMPILER_LAUNCHER=ccache
          cmake --build build
      - name: Save the build of Ordain # before the tests, which may fail
        if: steps.cache.outputs.cache-hit != 'true'
        uses: actions/cache/save@v5
        with:
          path: ${{ runner.temp }}/ccache
          key: ${{ steps.cache.outputs.cache-primary-key }}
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
