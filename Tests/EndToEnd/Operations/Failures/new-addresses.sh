# shellcheck shell=bash disable=SC2154,SC2012 # try-runbooks sources it, to cause the failure that new-addresses.md mends.
for id in 1 2 3; do stop_node $id; done
