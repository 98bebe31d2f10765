# shellcheck shell=bash # try-runbooks sources it, to cause the failure that lost-node.md mends.
kill_nodes 2
mv "$(data_directory 2)" "$(data_directory 2).lost"
