import { qualifiedName } from '~domain/instances/instance-name.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { PollStatusNote } from '../../../components/PollStatusNote.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { Fact, FactList, TextFact } from '../../../components/FactList.tsx';
import { useMember } from '../member-context.tsx';

export function MemberFacts() {
  const { member, view } = useMember();
  const { snapshot } = view;
  const { ownHost } = snapshot.cluster;
  return (
    <Panel title="Details">
      <FactList>
        {!isStandalone(snapshot) && <TextFact label="Description" text={member.description} />}
        <TextFact label="URL" text={member.url} />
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
