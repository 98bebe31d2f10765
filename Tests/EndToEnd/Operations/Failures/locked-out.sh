# shellcheck shell=bash disable=SC2154,SC2012 # try-runbooks sources it, to cause the failure that locked-out.md mends.
rm -f "$work"/data-?/admin.token
echo lost >"$work/lost.token"
export CASECTL_TOKEN_FILE=$work/lost.token
