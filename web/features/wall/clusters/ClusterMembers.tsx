import { StatusShape } from '../../../core/components/StatusShape.tsx';
import { STATE_LABELS } from '../../../lib/status/member-counts.ts';
import { compareNatural } from '../../../lib/text/natural.ts';
import { formatCount } from '../../../lib/text/units.ts';
import { type MemberShape, toMemberShape } from '../members/wall-members.ts';
import { nameShortener } from '../members/wall-names.ts';
import { FittingText } from '../text/FittingText.tsx';
import type { WallSummary } from '../wall-summary.ts';

/** The width that a column has for a name. */
const NAME_EM = 4.5;

type CardMember = { name: string; icon: MemberShape; label: string };

/** Members keep their positions if all are listed. Otherwise the worst come first. */
function cardMembers({ members = [], memberCount, level }: WallSummary): CardMember[] {
  const sorted =
    members.length < memberCount ? members : members.toSorted((a, b) => compareNatural(a.name, b.name));
  return sorted.map(({ name, state }) => {
    const past = level === 'unknown' && state !== 'unknown';
    return {
      name,
      icon: toMemberShape(state, past),
      label: `${name} ${past ? 'was ' : ''}${STATE_LABELS[state]}`,
    };
  });
}

/** Shows a cluster's members as icons, with their names if `named` is set. */
export function ClusterMembers({ summary, named }: { summary: WallSummary; named: boolean }) {
  const members = cardMembers(summary);
  if (members.length === 0) return null;
  const unlisted = summary.memberCount - members.length;
  const labels = [...members.map(({ label }) => label), ...(unlisted > 0 ? [`${unlisted} more`] : [])];
  const shorten = nameShortener(
    members.map(({ name }) => name),
    NAME_EM,
  );
  return (
    <div
      role="img"
      aria-label={`Members: ${labels.join(', ')}`}
      className={
        named
          ? 'grid grid-cols-[repeat(auto-fill,minmax(5em,1fr))] gap-x-[0.3em] leading-[1.3]'
          : 'flex shrink-0 items-center'
      }
    >
      {members.map(({ name, icon }) => (
        <span key={name} className="flex min-w-0 items-center gap-[0.25em]">
          <StatusShape {...icon} className={named ? 'size-[0.9em]' : 'size-[0.65em]'} />
          {named && (
            <FittingText
              texts={[shorten(name)]}
              className={`flex-1 ${icon.shape === 'online' || icon.shape === 'unknown' ? 'text-soft' : 'font-semibold'}`}
            />
          )}
        </span>
      ))}
      {unlisted > 0 && <span className="text-soft">+{formatCount(unlisted)}</span>}
    </div>
  );
}
