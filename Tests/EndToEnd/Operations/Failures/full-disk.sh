# shellcheck shell=bash disable=SC2154,SC2012 # try-runbooks sources it, to cause the failure that full-disk.md mends.
dd if=/dev/zero of="$(data_directory 2)/somebody-elses-file" bs=64k 2>/dev/null || true
for number in $(seq 1 60); do
    casectl case create --queue support --title "in a full house $number" --requester-name Ann \
        --text "$(head -c 6000 /dev/urandom | base64 -w 0)" --token-file "$work/eva.token" >/dev/null
done
