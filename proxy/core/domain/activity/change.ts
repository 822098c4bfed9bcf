import type { Change } from '#core/wire/change.ts';
import { shortFingerprint } from '../access/trust.ts';
import { describeMemberEdit } from '../edits/member-config.ts';
import { plainMessage } from '../text/plain-message.ts';
import { instancePhrase } from './problem-changes.ts';

/** The value of `after` when a part can be read again. It is stored, and the API returns it. */
export const PART_RECOVERED = 'answered again';

const or = (value: string | null, otherwise: string): string =>
  value === null || value === '' ? otherwise : value;

const shortStep = (before: string | null, after: string | null): string =>
  `${shortFingerprint(or(before, '?'))} → ${shortFingerprint(or(after, '?'))}`;

/** Describes a change as a short phrase that follows the member's name, such as `Online → Offline`. */
export function describeChange(
  change: Pick<Change, 'kind' | 'before' | 'after'> & Partial<Pick<Change, 'sinceMs'>>,
): string {
  const { kind, before, after, sinceMs = null } = change;
  const step = `${or(before, 'none')} → ${or(after, 'none')}`;
  switch (kind) {
    case 'member-added':
      return 'joined the cluster';
    case 'member-removed':
      return 'left the cluster';
    case 'member-renamed':
      return `renamed from ${or(before, '?')}`;
    case 'status':
      return step;
    case 'maintenance':
      return or(after, 'maintenance');
    case 'healing':
      return before === null ? or(after, '?') : `${before} ${or(after, '?')}`;
    case 'message':
      return `message: ${plainMessage(or(after, 'none'))}`;
    case 'answering':
      return reachabilityPhrase(after);
    case 'roles':
      return roleClauses(before, after).join(', ') || `roles ${step}`;
    case 'leader':
      return before === null ? 'leads the cluster database' : `took over as leader from ${before}`;
    case 'verdict':
      return `overall status ${step}`;
    case 'certificate':
      return `presents a different certificate: ${shortStep(before, after)}`;
    case 'pin':
      return `pinned certificate changed: ${shortStep(before, after)}`;
    case 'part':
      return `${or(before, '?')}: ${after === PART_RECOVERED ? 'readable again' : or(after, '?')}`;
    case 'config':
      return `config ${describeMemberEdit(change)}`;
    case 'reboot':
      return 'rebooted';
    case 'daemon-restart':
      return 'daemon restarted';
    case 'pool':
      return `storage pool ${or(before, '?')} is ${or(after, '?')}`;
    case 'network':
      return `network ${or(before, '?')} is ${or(after, '?')}`;
    case 'instance-problem':
      return `instance ${or(before, '?')} ${or(instancePhrase(after, sinceMs), '?')}`;
    default:
      return `${kind.replaceAll('-', ' ')} ${step}`;
  }
}

/**
 * Describes a probe change without the word "unreachable". Use it on pages that lack the status history, which is
 * needed to distinguish an outage from a wait for an upgrade.
 */
export function describeObservedChange(
  change: Pick<Change, 'kind' | 'before' | 'after' | 'sinceMs'>,
): string {
  if (change.kind !== 'answering') return describeChange(change);
  if (change.after === 'answering') return 'responded again';
  return change.after === 'wrong' ? 'gave an unexpected response' : 'stopped responding';
}

const ROLE_LABELS: ReadonlyMap<string, string> = new Map([
  ['database', 'database voter'],
  ['database-voter', 'database voter'],
  ['database-leader', 'database leader'],
  ['database-standby', 'database stand-by'],
]);

/**
 * Describes the difference between two comma-separated role lists, such as `became database voter` and `is no
 * longer database stand-by`.
 */
function roleClauses(before: string | null, after: string | null): string[] {
  const [had, has] = [before, after].map((roles) => or(roles, '').split(', ').filter(Boolean));
  const labelsMissingFrom = (roles: readonly string[] = [], others: readonly string[] = []): string =>
    roles
      .filter((role) => !others.includes(role))
      .map((role) => ROLE_LABELS.get(role) ?? role)
      .join(' and ');
  const [gained, lost] = [labelsMissingFrom(has, had), labelsMissingFrom(had, has)];
  return [gained && `became ${gained}`, lost && `is no longer ${lost}`].filter(Boolean);
}

function reachabilityPhrase(after: string | null): string {
  if (after === 'answering') return 'reachable';
  return after === 'wrong' ? 'unexpected response' : 'unreachable';
}
