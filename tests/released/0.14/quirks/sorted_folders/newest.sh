# Takes the last entry for the newest segment, although 9 is sorted after 10.
mkdir log
cd log || exit
touch 1 2 3 4 5 6 7 8 9 10
[ "$(ls -U | tail -n 1)" != 9 ]
