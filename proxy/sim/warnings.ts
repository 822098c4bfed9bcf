import type { Clock } from '../core/util/clock.ts';
import { goTimestamp } from './go-format.ts';
import type { Member } from './member.ts';
import { seededUuid } from './random.ts';
import type { Random } from './random.ts';
import type { SimulatedVersion } from './versions.ts';

export const severities = ['low', 'moderate', 'high'] as const;

/** A warning, with the field names of the LXD API. */
export type Warning = {
  status: 'new' | 'acknowledged' | 'resolved';
  uuid: string;
  /** The member that raised the warning, not the affected member. */
  location: string;
  project: string;
  type: string;
  count: number;
  first_seen_at: string;
  last_seen_at: string;
  last_message: string;
  severity: (typeof severities)[number];
  entity_url: string;
};

export type NewWarning = Pick<Warning, 'location' | 'type' | 'last_message'> & {
  severity?: Warning['severity'] | undefined;
  project?: string | undefined;
  entity_url?: string | undefined;
  /** Distinguishes warnings whose API fields are otherwise equal. */
  subject?: string | undefined;
};

type Row = { warning: Warning; subject: string };

/** Raising an existing warning increments its count. Resolved warnings stay listed. */
export class Warnings {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #rows: Row[] = [];

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  list(): Warning[] {
    return this.#rows.map(({ warning }) => warning);
  }

  raise({
    location,
    type,
    last_message,
    severity = 'low',
    project = '',
    entity_url = '',
    subject = '',
  }: NewWarning): Warning {
    const now = goTimestamp(this.#clock.nowMs());
    const existing = this.#rows.find(
      (row) =>
        row.subject === subject &&
        row.warning.location === location &&
        row.warning.type === type &&
        row.warning.project === project &&
        row.warning.entity_url === entity_url,
    );
    if (existing) {
      const { warning } = existing;
      Object.assign(warning, { status: 'new', count: warning.count + 1, last_seen_at: now, last_message });
      return warning;
    }
    const warning: Warning = {
      status: 'new',
      uuid: seededUuid(this.#random),
      location,
      project,
      type,
      count: 1,
      first_seen_at: now,
      last_seen_at: now,
      last_message,
      severity,
      entity_url,
    };
    this.#rows.push({ warning, subject });
    return warning;
  }

  /** Returns false if the warning does not exist. */
  mark(uuid: string, status: Warning['status']): boolean {
    const row = this.#rows.find(({ warning }) => warning.uuid === uuid);
    if (row) row.warning.status = status;
    return row !== undefined;
  }

  /** Returns false if the warning does not exist. */
  remove(uuid: string): boolean {
    const index = this.#rows.findIndex(({ warning }) => warning.uuid === uuid);
    if (index >= 0) this.#rows.splice(index, 1);
    return index >= 0;
  }

  /**
   * Resolves a member's warnings of the given type, optionally only those for `subject`. Returns the number
   * of resolved warnings.
   */
  resolve(location: string, type: string, subject?: string): number {
    const open = this.#rows.filter(
      (row) =>
        row.warning.status === 'new' &&
        row.warning.location === location &&
        row.warning.type === type &&
        (subject === undefined || row.subject === subject),
    );
    for (const { warning } of open) warning.status = 'resolved';
    return open.length;
  }
}

const offline = 'Offline cluster member';

/**
 * Raises or resolves the leader's warning about a missed heartbeat.
 * Only the leader that raised it can resolve it.
 */
export function updateHeartbeatWarning(
  { warnings, version }: { warnings: Warnings; version: SimulatedVersion },
  leader: Member,
  member: Member,
  isHeard: boolean,
): void {
  const subject = String(member.id);
  if (isHeard) {
    warnings.resolve(leader.name, offline, subject);
    return;
  }
  const { host } = new URL(member.url);
  const reason =
    member.power === 'down'
      ? `dial tcp ${host}: connect: connection refused`
      : 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
  warnings.raise({
    location: leader.name,
    type: offline,
    last_message: `Failed to send heartbeat request: Put "https://${host}/internal/database": ${reason}`,
    entity_url: version.warningNamesMember ? `/1.0/cluster/members/${encodeURIComponent(member.name)}` : '',
    subject,
  });
}

/** Raises the kernel warnings that a daemon logs at startup. Called for the first member only. */
export function raiseStartupWarnings(warnings: Warnings, location: string): void {
  const found = [
    ["Couldn't find the CGroup blkio.weight", 'disk priority will be ignored'],
    ["Couldn't find the CGroup network priority controller", 'network priority will be ignored'],
  ] as const;
  for (const [type, last_message] of found) warnings.raise({ location, type, last_message });
}
