# shellcheck shell=bash disable=SC2154,SC2012 # try-runbooks sources it, to cause the failure that lost-node.md mends.
kill -9 "${process[2]}"
mv "$(data_directory 2)" "$(data_directory 2).lost"
