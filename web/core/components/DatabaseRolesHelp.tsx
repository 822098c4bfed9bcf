import { type ReactNode, useId } from 'react';
import type { DatabaseRole } from '~domain/database/roles.ts';
import { Button } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Popover } from '#web/ui/Popover.tsx';

const EXPLANATIONS: Readonly<Record<DatabaseRole, string>> = {
  voter: "Has a copy of the cluster's database. The database works while most voters are up.",
  leader: 'The voter that coordinates changes. If it fails, the other voters elect a new one.',
  'stand-by': 'Has a copy, but does not vote. It can be promoted when a voter fails.',
  spare: 'Has no copy. It runs instances like any other member.',
};

/** A button that explains the database roles. Unlike a tooltip, it works by keyboard and touch. */
export function DatabaseRolesHelp(): ReactNode {
  const id = useId();
  return (
    <>
      <Button look="link" popoverTarget={id} className="min-h-6 text-left text-sm print:hidden">
        What do voter, stand-by and spare mean?
      </Button>
      <Popover id={id} label="Database roles" className="w-96 p-3! text-base">
        <dl className="mb-2 grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-2">
          {Object.entries(EXPLANATIONS).map(([role, explanation]) => (
            <div key={role} className="contents">
              <dt className="font-semibold">{role}</dt>
              <dd className="text-soft">{explanation}</dd>
            </div>
          ))}
        </dl>
        <DocLink page="dashboard#quorum">Manual: Quorum</DocLink>
      </Popover>
    </>
  );
}
