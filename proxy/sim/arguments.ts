import { parseArgs } from 'node:util';
import { z } from 'zod';
import { versionNames } from './versions.ts';

export const usage = `Usage: node proxy/sim/main.ts [options]

Runs a simulated LXD or Incus cluster on loopback until you press Ctrl-C. Defaults are in parentheses.

  --members N           number of members (5)
  --standalone          run one server that is not clustered
  --instances N         total number of instances (6 per member)
  --server NAME         ${versionNames.join(', ')} (lxd-5.21)
  --speed N             run timeouts, heartbeats and elections N times faster (1)
  --seed N              seed for the generated data (1)
  --failure-domains N   spread the members over N failure domains (1)
  --cluster-network     use a separate cluster network that clients cannot reach
  --base-port N         first of the members' consecutive ports (any free ports)
  --control-port N      port of the HTTP control API (any free port)
  --cert-dir DIR        directory for the generated certificates and keys (sim-certs)
  --story               run the demo's faults and background activity
  --help
`;

const integer = (from: number, to: number) => z.coerce.number().int().min(from).max(to);

const Options = z.object({
  members: integer(1, 2000).default(5),
  instances: integer(0, 100_000).optional(),
  server: z.enum(versionNames).default('lxd-5.21'),
  speed: z.coerce.number().positive().max(1000).default(1),
  seed: integer(0, 2 ** 32 - 1).default(1),
  'failure-domains': integer(1, 1000).default(1),
  'cluster-network': z.boolean().default(false),
  'base-port': integer(1, 65_535).optional(),
  'control-port': integer(0, 65_535).default(0),
  'cert-dir': z.string().min(1).default('sim-certs'),
  standalone: z.boolean().default(false),
  story: z.boolean().default(false),
});

export type Arguments = z.output<typeof Options>;

/** Throws a ZodError for an invalid value, or the `parseArgs` error for an unknown option. */
export function readArguments(args: string[]): Arguments | 'help' {
  const flags = ['cluster-network', 'standalone', 'story', 'help'];
  // Released versions document `--server` as `--guise`.
  const names = [...Object.keys(Options.shape), 'help', 'guise'];
  const options = names.map((name) => [name, { type: flags.includes(name) ? 'boolean' : 'string' }] as const);
  const { values } = parseArgs({ args, options: Object.fromEntries(options) });
  return values['help'] ? 'help' : Options.parse({ server: values['guise'], ...values });
}
