import { databaseRole } from '~domain/database/roles.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { Sentence } from '../../../components/Sentence.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { describeLossImpact } from './loss-impact.ts';
import { useMember } from '../member-context.tsx';

const ROLE_DESCRIPTIONS = {
  leader: 'Leads the cluster database: all writes go through it. It is a voter too.',
  voter: 'Holds a copy of the cluster database and votes: a majority of the voters must be up.',
  'stand-by': 'Holds a copy of the cluster database without a vote, ready to become a voter.',
  spare: 'Holds no copy of the cluster database. Normal in a cluster with enough voters and stand-bys.',
} as const;

/** Shows the member's database role and the impact of losing the member. */
export function DatabaseRole() {
  const { member, view, nowMs } = useMember();
  if (isStandalone(view.snapshot)) return null;
  const role = databaseRole(member.roles);
  return (
    <Panel title="Cluster database" count={role}>
      <div className="flex flex-col gap-2 px-5 py-3">
        <p className="font-medium text-pretty">
          <Sentence
            text={describeLossImpact(member, view.snapshot, nowMs)}
            members={[member.server_name]}
            unlinked
          />
        </p>
        <p className="text-soft">{ROLE_DESCRIPTIONS[role]}</p>
        {member.roles.length > 0 && (
          <p className="text-sm text-soft">
            Reported roles: <UntrustedText text={member.roles.join(', ')} />
          </p>
        )}
      </div>
    </Panel>
  );
}
