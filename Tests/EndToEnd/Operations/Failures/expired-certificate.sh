# shellcheck shell=bash disable=SC2154,SC2012 # try-runbooks sources it, to cause the failure that expired-certificate.md mends.
openssl ecparam -genkey -noout -name prime256v1 -out "$tls/node-2.key"
openssl req -new -key "$tls/node-2.key" -subj /CN=desk -out request.pem
printf 'subjectAltName=DNS:localhost,IP:127.0.0.1\n' >names
LD_PRELOAD=$(ls /usr/lib/*/faketime/libfaketimeMT.so.1) FAKETIME=-400d openssl x509 -req -in request.pem \
    -CA "$tls/ca.pem" -CAkey "$tls/ca.key" -days 300 -extfile names -out expired.pem
mv expired.pem "$tls/node-2.pem"
stop_node 2
start_node 2 --console-listen-host 0.0.0.0 --certificate "$tls/node-2.pem" --key "$tls/node-2.key"
