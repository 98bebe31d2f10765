# shellcheck shell=bash # try-runbooks sources it, to cause the failure that lost-quorum.md mends.
kill_nodes 1 2
rm -r "$(data_directory 1)" "$(data_directory 2)"
start_node 1 --bootstrap
start_node 2 --bootstrap
