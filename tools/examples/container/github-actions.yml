# Tests node.py at each push. Save this file as .github/workflows/ordain.yml, and set the
# repository variable ORDAIN_IMAGE to the image that you have built from the Dockerfile.
name: Ordain
on: [push, pull_request]
jobs:
  test:
    runs-on: ubuntu-latest
    container: ${{ vars.ORDAIN_IMAGE }}
    steps:
      - uses: actions/checkout@v6
      - run: >
          ordain test -w lin-kv --node-count 3 --time-limit 20 --faults partition
          --runs 20 --junit results.xml --out failures --bin python3 node.py
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failures
          path: |
            failures
            results.xml
