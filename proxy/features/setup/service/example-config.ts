import { DATA_DIR, ENVIRONMENT_FILE } from './unit.ts';

/** The initial configuration of the service. The comments come first, because commands append to the file. */
export const EXAMPLE_CONFIG = `\
# Rollcall configuration. See configuration.md in the manual for all options.
# Changes apply when you save this file, except for "listen" and "tls", which
# need "sudo systemctl restart rollcall". Validate it with "sudo rollcall check".
# To add a cluster, run "sudo rollcall setup".
# Environment variables, such as HTTPS_PROXY, belong in ${ENVIRONMENT_FILE}.

## Serve other machines. This also requires a login, which you can create with
## "sudo rollcall user add NAME --role operator". The default is 127.0.0.1:8484.
# listen: 0.0.0.0:8484
# hosts: [rollcall.example.org]

## Serve HTTPS. The user rollcall must be able to read both files.
# tls:
#   cert: fullchain.pem
#   key: privkey.pem

## Send alerts. Test them with "sudo rollcall alerts test".
# alerts:
#   channels:
#     - { type: email, url: 'smtp://mail.example.org', to: ops@example.org }

## Limit the history.
# history:
#   maxSize: 4GiB
#   keep: { changes: 400d }

## The service can write only to this directory and to /etc/rollcall.
data: ${DATA_DIR}
`;
