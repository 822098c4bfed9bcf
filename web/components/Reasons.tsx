import type { Reason } from '~wire/verdict.ts';
import { LEVEL_STYLES } from '../lib/levels.ts';
import { SinceWhen } from './Timestamp.tsx';
import { Sentence } from './Sentence.tsx';
import { StatusShape } from './StatusShape.tsx';

type ReasonsProps = { reasons: readonly Reason[]; nowMs: number };

const statesItsTime = ({ code, subjects }: Reason): boolean =>
  code === 'instance-stopped' || (code === 'instance-restart-loop' && subjects?.length === 1);

/** Lists the reasons for a member's verdict. Informational reasons are shown in a muted color. */
export function Reasons({ reasons, nowMs }: ReasonsProps) {
  if (reasons.length === 0) return null;
  return (
    <ul aria-label="Reasons" className="flex min-w-0 flex-col gap-1">
      {reasons.map((reason, index) => (
        <li
          // The text cannot be the key: it contains a duration, so a link inside it would lose focus every
          // second.
          key={index}
          className={`flex gap-2.5 ${reason.level === 'notice' ? 'text-soft' : ''}`}
        >
          {reason.level === 'notice' ? (
            <span
              aria-hidden="true"
              className="mt-[0.55rem] ml-1 size-1 shrink-0 rounded-full bg-faint mr-1.5"
            />
          ) : (
            <StatusShape shape={LEVEL_STYLES[reason.level].shape} className="mt-[3px] size-3.5" />
          )}
          <p className="min-w-0">
            <Sentence text={reason.text} members={reason.members} subjects={reason.subjects} unlinked />
            {!statesItsTime(reason) && (
              <>
                {' '}
                <span className="text-sm whitespace-nowrap text-faint">
                  <SinceWhen of={reason} nowMs={nowMs} />
                </span>
              </>
            )}
          </p>
        </li>
      ))}
    </ul>
  );
}
