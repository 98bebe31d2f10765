# shellcheck shell=bash disable=SC2154,SC2012 # try-runbooks sources it, to cause the failure that lost-quorum.md mends.
kill -9 "${process[1]}" "${process[2]}"
rm -r "$(data_directory 1)" "$(data_directory 2)"
start_node 1 --bootstrap
start_node 2 --bootstrap
