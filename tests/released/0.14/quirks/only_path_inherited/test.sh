case $PYTHONPATH$CARGO_HOME:$PYTHONUSERBASE in
  :*/.local) echo only the user base; exit 1 ;;
esac
