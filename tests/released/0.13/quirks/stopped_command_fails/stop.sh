(sleep 1; kill -CONT $$) &
kill -STOP $$
wait
