# Rollcall behind a reverse proxy on the same machine.
listen: 127.0.0.1:8484
# Rollcall accepts requests for this host name.
publicUrl: https://rollcall.example.org
# Trust X-Forwarded-For and X-Forwarded-Proto only from the reverse proxy.
trustedProxies: [127.0.0.1]
