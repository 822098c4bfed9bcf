/** Sends API requests through the administrator's `lxc` or `incus` client. Used only during enrollment. */

import { delimiter, dirname } from 'node:path';
import { z } from 'zod';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { type EnrollFailure, configFailure, serverFailure } from '../failure.ts';
import { type RunAs, type Variables, findProgram, runProgram, sudoUser } from './program.ts';

const CLIENT_NAMES = ['lxc', 'incus'] as const;
type ClientName = (typeof CLIENT_NAMES)[number];

export type AdminRequest = { method: 'GET' | 'POST' | 'PATCH' | 'DELETE'; path: string; body?: object };

export type AdminClient = {
  name: ClientName;
  /** Null for the server on this machine. */
  remote: { name: string; url: string } | null;
  /** Returns the response's metadata or an error message. `body` is a process argument, so it must be public. */
  send(request: AdminRequest): Promise<Result<unknown, string>>;
  /** Runs a shell script in which `incus` reaches the same server. The script must be public, like `body`. */
  runScript(script: string): Promise<Result<string, string>>;
};

export type ClientChoice = {
  /** Null selects the server on this machine. */
  remote: string | null;
  /** The value of `--client`. */
  client: string | null;
  env: Variables;
  /** Directories to search after `PATH`. */
  fallbacks: readonly string[];
  /** The advice if no client is installed. */
  withoutClient?: string;
};

/** sudo often replaces `PATH` with one that lacks the snap directory. */
export const SNAP_DIRECTORIES = ['/snap/bin', '/var/lib/snapd/snap/bin'];

type Program = { name: ClientName; path: string };

/** Selects the only installed client that can reach the requested server. */
export async function findAdminClient(choice: ClientChoice): Promise<Result<AdminClient, EnrollFailure>> {
  const names = CLIENT_NAMES.filter((name) => choice.client === null || name === choice.client);
  if (names.length === 0)
    return err(configFailure(`--client: "${choice.client}" is not a client`, 'use lxc or incus'));
  const programs = names.flatMap((name) => {
    const path = findProgram(name, choice.env, choice.fallbacks);
    return path === null ? [] : [{ name, path }];
  });
  if (programs.length === 0) {
    const remedy =
      choice.withoutClient ??
      `run this on a cluster member, or create a token there and run: ${INVOCATION.command} enroll TOKEN`;
    return err(configFailure(`no ${names.join(' or ')} client is installed on this machine`, remedy));
  }
  const remote = choice.remote?.replace(/:$/, '') ?? 'local';
  return remote === 'local' ? findLocal(programs, choice.env) : findRemote(programs, remote, choice.env);
}

const CHOOSE_CLIENT = 'select one with --client lxc or --client incus';

async function findLocal(
  programs: readonly Program[],
  env: Variables,
): Promise<Result<AdminClient, EnrollFailure>> {
  const clients = programs.map((program) => clientOf(program, null, { env }));
  const responses = await Promise.all(clients.map((client) => client.send({ method: 'GET', path: '/1.0' })));
  const [client, other] = clients.filter((_, index) => responses[index]?.ok);
  if (other !== undefined) return err(configFailure('both LXD and Incus run on this machine', CHOOSE_CLIENT));
  if (client !== undefined) return ok(client);
  const errors = responses.map(
    (response, index) => `${clients[index]?.name}: ${response.ok || response.error}`,
  );
  // The clients exit with code 1 for every error, so only the message identifies this one.
  const remedy = errors.some((error) => /permission/i.test(error))
    ? 'run this command with sudo, or as a member of the group lxd or incus-admin'
    : 'start the server, or use --remote NAME for a server on another machine';
  return err(serverFailure(`the server on this machine cannot be reached (${errors.join('; ')})`, remedy));
}

/** Incus 7 can store several addresses for a remote. */
const Remotes = z.record(
  z.string(),
  z.object({ Addr: z.string().nullish(), Addrs: z.array(z.string()).nullish() }),
);

async function findRemote(
  programs: readonly Program[],
  name: string,
  env: Variables,
): Promise<Result<AdminClient, EnrollFailure>> {
  // Under sudo, the remote usually belongs to the invoking user. Running the client as that user also keeps
  // root's files out of their configuration directory.
  const invoker = await sudoUser(env);
  const errors = new Set<string>();
  for (const user of invoker === null ? [{ env }] : [invoker, { env }]) {
    const found: AdminClient[] = [];
    for (const program of programs) {
      const output = await runProgram(program.path, ['remote', 'list', '--format', 'json'], user);
      if (!output.ok) errors.add(` (${program.name}: ${output.error})`);
      const remotes = Remotes.safeParse(output.ok ? parseJson(output.value) : null).data ?? {};
      const entry = new Map(Object.entries(remotes)).get(name);
      if (entry !== undefined)
        found.push(clientOf(program, { name, url: entry.Addr ?? entry.Addrs?.[0] ?? '' }, user));
    }
    const [client, other] = found;
    if (other !== undefined)
      return err(configFailure(`both lxc and incus have a remote "${name}"`, CHOOSE_CLIENT));
    if (client !== undefined) return ok(client);
  }
  const lists = programs.map((program) => `${program.name} remote list`).join(' or ');
  const remedy = `use a name from ${lists}, and run this command as the user who added the remote, with or without sudo`;
  return err(configFailure(`--remote: no remote "${name}" is configured${[...errors].join('')}`, remedy));
}

function clientOf({ name, path: program }: Program, remote: AdminClient['remote'], user: RunAs): AdminClient {
  return {
    name,
    remote,
    runScript(script) {
      const PATH = [dirname(program), '/usr/bin', '/bin'].join(delimiter);
      const env = { ...user.env, PATH, INCUS_REMOTE: remote?.name ?? 'local' };
      return runProgram('/bin/sh', ['-c', script], { ...user, env });
    },
    async send({ method, path, body }) {
      const args = [
        'query',
        // The user's default remote may be another server.
        ...(remote === null ? ['--force-local'] : []),
        ...['--request', method],
        ...(body === undefined ? [] : ['--data', JSON.stringify(body)]),
        ...['--', `${remote?.name ?? 'local'}:${path}`],
      ];
      const output = await runProgram(program, args, user);
      if (!output.ok) return output;
      // The clients print nothing for empty metadata.
      const metadata = output.value.trim() === '' ? null : parseJson(output.value);
      return metadata === undefined ? err('the output is not JSON') : ok(metadata);
    },
  };
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Sends a request and validates the response. */
export async function query<T>(
  client: AdminClient,
  request: AdminRequest,
  schema: z.ZodType<T>,
): Promise<Result<T, EnrollFailure>> {
  const response = await client.send(request);
  const parsed = response.ok ? schema.safeParse(response.value) : null;
  if (parsed?.success === true) return ok(parsed.data);
  const reason = response.ok ? 'unexpected response' : response.error;
  return err(
    serverFailure(
      `${client.name} failed on ${request.method} ${request.path}: ${reason}`,
      `check that ${client.name} can reach the server and has administrator access`,
    ),
  );
}

/** Go encodes an empty list as null. */
export const listOf = <T>(item: z.ZodType<T>): z.ZodType<T[]> =>
  z
    .array(item)
    .nullish()
    .transform((items) => items ?? []);
