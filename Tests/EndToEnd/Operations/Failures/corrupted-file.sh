# shellcheck shell=bash disable=SC2154,SC2012 # try-runbooks sources it, to cause the failure that corrupted-file.md mends.
stop_node 3
segment=$(ls "$(data_directory 3)"/log/*.log | head -n 1)
dd if=/dev/urandom of="$segment" bs=1 seek=5000 count=64 conv=notrunc 2>/dev/null
start_node 3
wait "${process[3]}" || test $? = 65
