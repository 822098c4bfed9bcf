/** The documented reverse proxies and their test overrides: ports, files and system defaults. */

import type { Need } from '../packages/needs.ts';

export type FrontLayout = {
  /** Contains `fullchain.pem`, `privkey.pem` and both combined as `rollcall.pem`. */
  dir: string;
  httpsPort: number;
  httpPort: number;
};

export type Kind = {
  title: string;
  need: Extract<Need, 'nginx' | 'haproxy' | 'caddy'>;
  program: string;
  /** In `docs/reverse-proxy`. */
  file: string;
  /**
   * The upstream line in the documented configuration, and its replacement for a list of `host:port`
   * addresses.
   */
  upstream: { written: string; lines(addresses: readonly string[]): string };
  /** Other replacements in the documented configuration. */
  changes(layout: FrontLayout): (readonly [from: string, to: string])[];
  /** File contents to write to `dir`, by name. */
  files(config: string, layout: FrontLayout): Record<string, string>;
  args(layout: FrontLayout): string[];
  /**
   * The documented per-address connection limit (200) and a lower one for tests. Null if there is no limit.
   */
  limit: { written: string; lowered: string } | null;
  /** Replacements that lengthen the timeouts with which it detects a hung Rollcall. */
  longTimeouts: readonly (readonly [from: string, to: string])[];
};

/** A minimal main configuration that includes the site's file. */
const nginxMain = (dir: string): string => `user root;
daemon off;
worker_processes 1;
pid ${dir}/nginx.pid;
error_log stderr warn;
events { worker_connections 500; }
http {
    access_log off;
    gzip on;
    gzip_types text/event-stream application/json;
    client_body_temp_path ${dir}/body;
    proxy_temp_path ${dir}/proxy;
    fastcgi_temp_path ${dir}/fastcgi;
    uwsgi_temp_path ${dir}/uwsgi;
    scgi_temp_path ${dir}/scgi;
    include ${dir}/rollcall.conf;
}
`;

/** As in Debian's haproxy.cfg, with timeouts that a stream would not survive. */
const HAPROXY_DEFAULTS = `global
    maxconn 500
defaults
    mode http
    timeout connect 1s
    timeout client  1s
    timeout server  1s
`;

const caddyGlobal = ({ dir, httpPort, httpsPort }: FrontLayout): string => `{
	admin off
	http_port ${httpPort}
	https_port ${httpsPort}
	default_bind 127.0.0.1
	storage file_system ${dir}/storage
}
`;

export const KINDS: readonly Kind[] = [
  {
    title: 'nginx',
    need: 'nginx',
    program: 'nginx',
    file: 'nginx.conf',
    upstream: {
      written: '    server 127.0.0.1:8484;\n',
      lines: (addresses) => addresses.map((address) => `    server ${address};\n`).join(''),
    },
    changes: ({ dir, httpsPort, httpPort }) => [
      ['    listen [::]:80;\n', ''],
      ['    listen [::]:443 ssl http2;\n', ''],
      ['listen 80;', `listen 127.0.0.1:${httpPort};`],
      ['listen 443 ssl', `listen 127.0.0.1:${httpsPort} ssl`],
      ['/etc/ssl/rollcall/', `${dir}/`],
    ],
    files: (config, { dir }) => ({ 'rollcall.conf': config, 'nginx.conf': nginxMain(dir) }),
    args: ({ dir }) => ['-p', dir, '-c', `${dir}/nginx.conf`],
    limit: { written: 'limit_conn            rollcall 200;', lowered: 'limit_conn rollcall 3;' },
    longTimeouts: [['proxy_read_timeout 5s;', 'proxy_read_timeout 2m;']],
  },
  {
    title: 'HAProxy',
    need: 'haproxy',
    program: 'haproxy',
    file: 'haproxy.cfg',
    upstream: {
      written: '    server rollcall 127.0.0.1:8484\n',
      lines: (addresses) =>
        addresses.map((address, index) => `    server rollcall${index + 1} ${address}\n`).join(''),
    },
    changes: ({ dir, httpsPort, httpPort }) => [
      ['bind :80\n', `bind 127.0.0.1:${httpPort}\n`],
      ['bind :443 ssl', `bind 127.0.0.1:${httpsPort} ssl`],
      ['/etc/haproxy/rollcall.pem', `${dir}/rollcall.pem`],
    ],
    files: (config) => ({ 'haproxy.cfg': HAPROXY_DEFAULTS + config }),
    args: ({ dir }) => ['-db', '-f', `${dir}/haproxy.cfg`],
    limit: { written: 'sc0_conn_cur gt 200', lowered: 'sc0_conn_cur gt 3' },
    longTimeouts: [['timeout check 2s', 'timeout check 2m']],
  },
  {
    title: 'Caddy',
    need: 'caddy',
    program: 'caddy',
    file: 'Caddyfile',
    upstream: { written: ' 127.0.0.1:8484 {', lines: (addresses) => ` ${addresses.join(' ')} {` },
    changes: ({ dir }) => [['/etc/ssl/rollcall/', `${dir}/`]],
    files: (config, layout) => ({ Caddyfile: caddyGlobal(layout) + config }),
    args: ({ dir }) => ['run', '--config', `${dir}/Caddyfile`, '--adapter', 'caddyfile'],
    limit: null,
    longTimeouts: [],
  },
];
