# Two flaky tests that report in TAP. They never fail in the same run.
n=$(($(od -An -N1 -tu1 /dev/urandom) % 3))
echo 1..2
if [ $n = 1 ]; then echo 'not ok 1 - opens'; else echo 'ok 1 - opens'; fi
if [ $n = 2 ]; then echo 'not ok 2 - closes'; else echo 'ok 2 - closes'; fi
[ $n = 0 ]
