# This test fails once a certificate has expired.
[ "$(date +%Y%m%d)" -le 20300130 ] || { echo "expired on $(date +%F)" && exit 1; }
