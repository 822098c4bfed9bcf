import { useQuery } from '@tanstack/react-query';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { productName, reportedStatusOf } from '~domain/members/member-status.ts';
import { describeFact, readingsOf } from '~domain/members/readings.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { plainMessage } from '~domain/text/plain-message.ts';
import { serverQuery } from '#web/core/api/member-queries.ts';
import { DatabaseRolesHelp } from '#web/core/components/DatabaseRolesHelp.tsx';
import { Fact, FactList, TextFact } from '#web/core/components/FactList.tsx';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { CertificateFact } from '#web/core/pages/overview/details/CertificateFact.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { describeVersions } from '#web/lib/status/member-version.ts';
import { formatInstant } from '#web/lib/time/instant.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useMember } from '../member-context.tsx';
import { hasServerSummary } from '../server-summary.ts';
import { Commands } from './Commands.tsx';
import { ConfigTable } from './ConfigTable.tsx';

export function MemberFacts() {
  const board = useMember();
  const { cluster, member, at, view, nowMs } = board;
  const { snapshot } = view;
  const { ownHost } = snapshot.cluster;
  const server = useQuery(serverQuery(cluster, member.server_name, at)).data;
  const system = server
    ? [`${server.os_name} ${server.os_version}`, `${server.kernel} ${server.kernel_version}`]
    : [];
  // A member without a route has no probe that reads its version.
  const version =
    describeVersions(snapshot, [member]) ??
    (server ? `${productName(snapshot.cluster)} ${server.server_version}` : null);
  const bootAtMs = member.host?.bootAtMs ?? null;
  return (
    <Panel title="Details">
      <FactList isNarrow>
        <TextFact label="Name" text={member.server_name} />
        <TextFact label="URL" text={member.url} />
        {!isStandalone(snapshot) && <ReportedFacts />}
        {!isStandalone(snapshot) && <PlacementFacts />}
        {!hasServerSummary(board) && <TextFact label="Version" text={version} />}
        <TextFact
          label="System"
          text={[...system, member.architecture].filter((part) => part.trim()).join(', ')}
        />
        <Fact label="Booted">{bootAtMs && <Timestamp atMs={bootAtMs} nowMs={nowMs} />}</Fact>
        {isStandalone(snapshot) && <CertificateFact label="Certificate" snapshot={snapshot} nowMs={nowMs} />}
        {ownHost?.member === member.server_name && (
          <TextFact
            label="Rollcall"
            text={
              ownHost.instance ? `Runs in instance ${qualifiedName(ownHost.instance)}` : 'Runs on this host'
            }
          />
        )}
      </FactList>
      {!isStandalone(snapshot) && (
        <div className="px-5 pb-2">
          <DatabaseRolesHelp />
        </div>
      )}
      <ConfigTable config={member.config} />
      <Commands />
    </Panel>
  );
}

/** The fields of the member list, as the server sent them. */
function ReportedFacts() {
  const zone = useZone();
  const { member, view, nowMs } = useMember();
  const { database, status, message, roles, description } = member;
  const { stale } = reportedStatusOf(member, view.snapshot, nowMs);
  const listed = { isCurrent: !stale, atMs: view.snapshot.parts.members.observedAtMs };
  const { role } = readingsOf(member, view.snapshot, nowMs);
  return (
    <>
      <TextFact label="Status" text={describeFact(status, listed, nowMs)} />
      <TextFact
        label="Message"
        text={stale ? null : plainMessage(message, (atMs) => formatInstant(atMs, zone, nowMs))}
      />
      <TextFact
        label="Database"
        text={
          role.isCurrent ? `${database ? 'Yes' : 'No'}, ${role.value}` : describeFact(role.value, role, nowMs)
        }
      />
      <TextFact
        label="Roles"
        text={roles.length === 0 ? null : describeFact(roles.join(', '), role, nowMs)}
      />
      {description !== '' && <TextFact label="Description" text={description} />}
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
      <Fact label="Domain">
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
