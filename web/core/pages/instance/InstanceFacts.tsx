import { hasVmDefaults, processLimitOf } from '~domain/resources/instance-limits.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { InstanceHistory } from '~wire/instance-history.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import type { Instance } from '~wire/instance.ts';
import { Fact, FactList, TextFact } from '#web/core/components/FactList.tsx';
import { kindOf } from '#web/core/components/instances/instance-rows.ts';
import { MemberLink } from '#web/core/components/MemberLink.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import { useAt } from '#web/core/url/at.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { CopyFacts } from './CopyFacts.tsx';
import { describeCpuLimit } from './cpu-limit.ts';
import { IgnoreFact } from './IgnoreFact.tsx';
import { AddressFact, SnapshotFacts } from './InspectionFacts.tsx';
import { UsageFacts } from './UsageFacts.tsx';

type InstanceFactsProps = {
  instance: Instance;
  usage: InstanceUsage | undefined;
  stopped: InstanceUsage | undefined;
  /** Why no usage can be read. Null if it can, and undefined while it is loading. */
  unavailable: string | null | undefined;
  history: InstanceHistory;
  nowMs: number;
};

const METRICS = { memory: 'memory limit', disk: 'disk space', oom: 'OOM kills' } as const;

const DECIDERS = {
  operator: 'Chosen in Rollcall by ',
  'user.rollcall.watch': 'Set by user.rollcall.watch on the instance or a profile',
  'watch.exclude': "Set by watch.exclude in Rollcall's configuration",
  'watch.include': "Set by watch.include in Rollcall's configuration",
  'boot.autostart': 'Set by boot.autostart on the instance or a profile',
  default: 'No setting includes it',
} as const;

/** Usage is read once a minute. */
const whyUnread = ({ lastUsedAtMs }: Instance, nowMs: number): string =>
  nowMs - (lastUsedAtMs ?? 0) < 2 * MINUTE_MS
    ? 'It has just started, and its usage has not been read yet.'
    : 'The latest reading of the server does not include it.';

export function InstanceFacts({ instance, usage, stopped, unavailable, history, nowMs }: InstanceFactsProps) {
  const { snapshots, watched, decidedBy = 'default', choice, userConfig = {} } = history;
  const { location, evacuatedFrom, limits, pools, networks, createdAtMs, lastUsedAtMs } = instance;
  const terms = useTerms();
  const live = useAt() === 'live';
  // The server omits the configuration of an instance on an unreachable member.
  const hasConfig = createdAtMs !== null;
  const time = (atMs: number | null) => (atMs === null ? null : <Timestamp atMs={atMs} nowMs={nowMs} />);
  const limit = (text: string | undefined) =>
    text !== undefined ? (
      <UntrustedText text={text} />
    ) : hasConfig ? (
      <span className="text-soft">none</span>
    ) : null;
  const cpu = describeCpuLimit(instance);
  const unmonitored = [
    ...(usage ? (usage.unmonitored ?? []).map((metric) => METRICS[metric]) : Object.values(METRICS)),
    // The server keeps listing such a VM as Running.
    ...(instance.type === 'virtual-machine' ? ['kernel panics'] : []),
  ];
  const traits = [
    kindOf(instance),
    instance.architecture,
    instance.ephemeral ? 'ephemeral' : '',
    instance.stateful ? 'with saved state' : '',
  ];
  return (
    <Panel title="Details" {...(instance.status === 'Unknown' && { count: 'last known' })}>
      <FactList>
        <Fact label={terms.Member}>{location === '' ? null : <MemberLink name={location} />}</Fact>
        {evacuatedFrom !== undefined && (
          <Fact label="Evacuated from">
            <MemberLink name={evacuatedFrom} />
          </Fact>
        )}
        <TextFact label="Project" text={instance.project} />
        <TextFact label="Type" text={traits.filter((trait) => trait !== '').join(', ')} />
        {instance.description !== '' && <TextFact label="Description" text={instance.description} />}
        {instance.image !== undefined && <TextFact label="Image" text={instance.image} />}
        <AddressFact instance={instance} nowMs={nowMs} />
        <UsageFacts instance={instance} usage={usage} stopped={stopped} nowMs={nowMs} />
        {live && unavailable !== undefined && instance.status === 'Running' && unmonitored.length > 0 && (
          <Fact label="Not monitored">
            {unmonitored.join(', ')}
            <span className="block text-sm text-faint">
              {usage ? 'Not available from the server.' : (unavailable ?? whyUnread(instance, nowMs))}
            </span>
          </Fact>
        )}
        <Fact label="CPU limit">
          {hasConfig ? (
            <>
              {limit(cpu.text)}
              {cpu.note && (
                <UntrustedText text={cpu.note} full className="block text-sm wrap-anywhere text-faint" />
              )}
            </>
          ) : null}
        </Fact>
        <Fact label="Memory limit">
          {limit(limits?.memory ?? (hasVmDefaults(instance) ? '1GiB (default)' : undefined))}
        </Fact>
        {processLimitOf(instance) !== null && usage?.processes === undefined && (
          <Fact label="Process limit">{limit(limits?.processes)}</Fact>
        )}
        {pools !== undefined && <TextFact label="Storage pools" text={pools.join(', ')} />}
        {networks !== undefined && <TextFact label="Networks" text={networks.join(', ')} />}
        <TextFact label="Profiles" text={instance.profiles.join(', ')} />
        {Object.entries(userConfig).map(([key, value]) => (
          <TextFact key={key} label={key} text={value} />
        ))}
        <Fact label="Watched">
          {watched ? 'Yes' : 'No'}
          <span className="block text-sm text-faint">
            {DECIDERS[decidedBy]}
            {choice && (
              <>
                {choice.by === null ? 'an operator' : <UntrustedText text={choice.by} />}, {time(choice.atMs)}
              </>
            )}
            .{' '}
            {!live
              ? 'This is the current setting.'
              : watched
                ? `Its problems affect the ${terms.cluster} status.`
                : 'Its problems are notices only.'}
          </span>
        </Fact>
        <IgnoreFact instance={instance} />
        {live && <CopyFacts instance={instance} nowMs={nowMs} />}
        {snapshots !== undefined && <SnapshotFacts instance={instance} snapshots={snapshots} nowMs={nowMs} />}
        <Fact label="Last start">{lastUsedAtMs === null && hasConfig ? 'never' : time(lastUsedAtMs)}</Fact>
        <Fact label="Created">{time(createdAtMs)}</Fact>
      </FactList>
    </Panel>
  );
}
