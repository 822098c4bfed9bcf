import { plainMessage } from './plain-message.ts';
import { shortFingerprint } from './trust.ts';
import type { Change } from '../wire/change.ts';

const or = (value: string | null, otherwise: string): string =>
  value === null || value === '' ? otherwise : value;

const shortStep = (before: string | null, after: string | null): string =>
  `${shortFingerprint(or(before, '?'))} → ${shortFingerprint(or(after, '?'))}`;

/** Describes a change as a short phrase that follows the member's name, such as `Online → Offline`. */
export function describeChange({ kind, before, after }: Pick<Change, 'kind' | 'before' | 'after'>): string {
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
    case 'message':
      return `message: ${plainMessage(or(after, 'none'))}`;
    case 'answering':
      return answeringPhrase(after);
    case 'roles':
      return rolesPhrase(before, after) || `roles ${step}`;
    case 'leader':
      return before === null ? 'leads the cluster database' : `took over as leader from ${before}`;
    case 'verdict':
      return `cluster ${step}`;
    case 'certificate':
      return `presents a different certificate: ${shortStep(before, after)}`;
    case 'pin':
      return `pinned certificate changed: ${shortStep(before, after)}`;
    case 'part':
      return `${or(before, '?')}: ${or(after, '?')}`;
    default:
      return `${kind.replaceAll('-', ' ')} ${step}`;
  }
}

const ROLE_WORDS: ReadonlyMap<string, string> = new Map([
  ['database', 'database voter'],
  ['database-voter', 'database voter'],
  ['database-leader', 'database leader'],
  ['database-standby', 'database stand-by'],
]);

/** Compares two comma-separated role lists: `became database voter, is no longer database stand-by`. */
function rolesPhrase(before: string | null, after: string | null): string {
  const [had, has] = [before, after].map((roles) => or(roles, '').split(', ').filter(Boolean));
  const words = (roles: readonly string[] = [], others: readonly string[] = []): string =>
    roles
      .filter((role) => !others.includes(role))
      .map((role) => ROLE_WORDS.get(role) ?? role)
      .join(' and ');
  const [won, lost] = [words(has, had), words(had, has)];
  return [won && `became ${won}`, lost && `is no longer ${lost}`].filter(Boolean).join(', ');
}

function answeringPhrase(after: string | null): string {
  if (after === 'answering') return 'reachable';
  return after === 'wrong' ? 'unexpected response' : 'unreachable';
}
