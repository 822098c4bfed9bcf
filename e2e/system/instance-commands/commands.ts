/** The commands of `lxc` and `incus` that can change whether an instance runs. Evacuations have their own tests. */

import type { Product } from '#e2e/clusters/cluster.ts';
import { IDLE_IMAGE } from '#e2e/clusters/idle-image.ts';

export type Context = { name: string; product: Product; otherMember: string; dir: string };

export type Command = {
  /** Also the prefix of its instances' names. */
  id: string;
  /** The arguments of one or more calls of the client. */
  calls(context: Context): string[][];
  /** Whether the client sends a request whose purpose is that the instance no longer runs. */
  requestsStop?: true;
  needsSnapshot?: true;
  /** VMs are slow to start, so they run only the commands whose events differ from a container's. */
  onVm?: true;
};

const SNAPSHOT = 'before';

const snapshot = ({ product, name }: Context, action: 'create' | 'restore', label: string): string[] =>
  product === 'incus'
    ? ['snapshot', action, name, label]
    : [action === 'create' ? 'snapshot' : action, name, label];

export const createSnapshot = (context: Context): string[] => snapshot(context, 'create', SNAPSHOT);

export const COMMANDS: readonly Command[] = [
  { id: 'stop', calls: ({ name }) => [['stop', name, '--timeout', '40']], requestsStop: true, onVm: true },
  { id: 'force-stop', calls: ({ name }) => [['stop', name, '--force']], requestsStop: true, onVm: true },
  { id: 'restart', calls: ({ name }) => [['restart', name, '--timeout', '40']], onVm: true },
  { id: 'force-restart', calls: ({ name }) => [['restart', name, '--force']], onVm: true },
  {
    id: 'stop-start',
    calls: ({ name }) => [
      ['stop', name, '--timeout', '40'],
      ['start', name],
    ],
    requestsStop: true,
    onVm: true,
  },
  { id: 'pause', calls: ({ name }) => [['pause', name]], requestsStop: true },
  {
    id: 'resume',
    calls: ({ name }) => [
      ['pause', name],
      ['start', name],
    ],
    requestsStop: true,
  },
  { id: 'delete', calls: ({ name }) => [['delete', name, '--force']], requestsStop: true },
  { id: 'rebuild', calls: ({ name }) => [['rebuild', IDLE_IMAGE, name, '--force']], requestsStop: true },
  { id: 'publish', calls: ({ name }) => [['publish', name, '--force']], requestsStop: true },
  { id: 'snapshot', calls: (context) => [snapshot(context, 'create', 'during')] },
  { id: 'restore', calls: (context) => [snapshot(context, 'restore', SNAPSHOT)], needsSnapshot: true },
  { id: 'copy', calls: ({ name }) => [['copy', name, `copy-of-${name}`, '-c', 'user.rollcall.watch=false']] },
  { id: 'export', calls: ({ name, dir }) => [['export', name, `${dir}/${name}.tar.gz`]] },
  { id: 'move', calls: ({ name, otherMember }) => [['move', name, '--target', otherMember, '--stateless']] },
  { id: 'power-off', calls: ({ name }) => [['exec', name, '--', 'sh', '-c', 'kill -TERM 1']] },
];
