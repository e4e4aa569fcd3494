echo "not ok 1 - elects a leader"
exit 1
