import { databaseRole } from '~domain/database/roles.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { reportedStatusOf } from '~domain/members/member-status.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { plainMessage } from '~domain/text/plain-message.ts';
import { PollStatusNote } from '../../../components/PollStatusNote.tsx';
import { UntrustedText } from '../../../../ui/UntrustedText.tsx';
import { Panel } from '../../../../ui/Panel.tsx';
import { Fact, FactList, TextFact } from '../../../components/FactList.tsx';
import { useMember } from '../member-context.tsx';

export function MemberFacts() {
  const { member, view } = useMember();
  const { snapshot } = view;
  const { ownHost } = snapshot.cluster;
  return (
    <Panel title="Details">
      <FactList>
        <TextFact label="Server name" text={member.server_name} />
        <TextFact label="URL" text={member.url} />
        {!isStandalone(snapshot) && <ReportedFacts />}
        <TextFact label="Version" text={member.probe.version} />
        <TextFact label="Architecture" text={member.architecture} />
        {ownHost?.member === member.server_name && (
          <TextFact
            label="Rollcall"
            text={
              ownHost.instance ? `Runs in instance ${qualifiedName(ownHost.instance)}` : 'Runs on this host'
            }
          />
        )}
        {!isStandalone(snapshot) && <PlacementFacts />}
      </FactList>
    </Panel>
  );
}

/** The fields of the member list, as the server sent them. */
function ReportedFacts() {
  const { member, view, nowMs } = useMember();
  const { database, status, message, roles, description } = member;
  const { stale } = reportedStatusOf(member, view.snapshot, nowMs);
  return (
    <>
      <TextFact label="Status" text={stale ? `Unknown, last known: ${status}` : status} />
      <TextFact label="Message" text={stale ? null : plainMessage(message)} />
      <TextFact label="Database" text={`${database ? 'Yes' : 'No'}, ${databaseRole(roles)}`} />
      <TextFact label="Roles" text={roles.join(', ')} />
      <TextFact label="Description" text={description} />
    </>
  );
}

function PlacementFacts() {
  const { member, view, nowMs } = useMember();
  const { snapshot } = view;
  const others = snapshot.members.filter(
    ({ failure_domain, server_name }) =>
      failure_domain === member.failure_domain && server_name !== member.server_name,
  ).length;
  return (
    <>
      <Fact label="Failure domain">
        <UntrustedText text={member.failure_domain} full />
        <span className="text-soft">
          {others === 0
            ? ', no other members'
            : `, with ${others} ${others === 1 ? 'other member' : 'others'}`}
        </span>
      </Fact>
      <Fact label="Groups">
        <ul>
          {member.groups.map((name) => (
            <li key={name}>
              <UntrustedText text={name} full />
              <GroupDescription
                text={snapshot.groups.find((group) => group.name === name)?.description ?? ''}
              />
            </li>
          ))}
        </ul>
        <PollStatusNote
          topic="groups"
          part={snapshot.parts.groups}
          cluster={snapshot.cluster}
          nowMs={nowMs}
          subject="group descriptions"
        />
      </Fact>
    </>
  );
}

function GroupDescription({ text }: { text: string }) {
  if (text === '') return null;
  return (
    <span className="text-soft">
      {': '}
      <UntrustedText text={text} full />
    </span>
  );
}
