/** The next step is a button if the user can take it in Rollcall, and otherwise an instruction. */

import { useMutation } from '@tanstack/react-query';
import { isHostUp } from '~domain/members/unreachable.ts';
import { openWithKey } from '~domain/problems/record.ts';
import { DAY_MS } from '~domain/time.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import { send } from '#web/core/api/actions.ts';
import { memberApiPaths } from '#web/core/url/member-paths.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { ButtonLink } from '#web/ui/Button.tsx';
import { Failure } from '#web/ui/Failure.tsx';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { Message } from '#web/ui/Message.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { CommandLine } from '../CommandLine.tsx';
import { useIsOperator } from '../incidents/useIsOperator.ts';
import { BandStep } from '../slots.tsx';
import type { ClusterDashboard } from '../useDashboard.ts';
import { HostCommands } from './HostCommands.tsx';
import { commandsFor, stepCommands } from './problem-commands.ts';

type NextStepProps = { board: ClusterDashboard; item: BriefingItem };

type NextStepButtonProps = NextStepProps & { look: 'primary' | 'small' };

export const NextStepButton = (props: NextStepButtonProps) => (
  <BandStep {...props}>
    <OwnStepButton {...props} />
  </BandStep>
);

function OwnStepButton({ board, item, look }: NextStepButtonProps) {
  const paths = usePaths();
  const { snapshot, moment } = board.view;
  const cluster = snapshot.cluster.key;
  const action = item.nextStep?.action;
  const pool = item.subjects?.find(({ kind }) => kind === 'pool');
  if (moment === null && action?.kind === 'dismiss')
    return <DismissButton cluster={cluster} member={action.member} look={look} />;
  if (moment === null && action?.kind === 'resume')
    return (
      <ButtonLink look={look} to={paths.maintenance(cluster, snapshot.maintenanceRun?.id)}>
        Resume…
      </ButtonLink>
    );
  const records = item.problems.flatMap((key) => openWithKey(key, snapshot) ?? []);
  const isMemory = records.some(({ code }) => code === 'memory-full');
  const named = records.find(({ params }) => params.topInstance ?? params.topVolume);
  const host = (named ?? records[0])?.subject.member ?? item.members[0] ?? snapshot.members[0]?.server_name;
  if ((pool === undefined && !isMemory) || host === undefined || action) return null;
  const tab = pool === undefined ? 'usage' : 'storage';
  // The tab shows a day. The figures of an older reading still apply, so it then opens at the present.
  const readAtMs = named?.params.topAtMs ?? null;
  const timeMs = readAtMs !== null && board.nowMs - readAtMs < DAY_MS ? readAtMs : null;
  return (
    <ButtonLink
      look={look === 'small' ? look : 'secondary'}
      to={paths.member(cluster, host, tab, null, timeMs)}
    >
      Show {tab}
    </ButtonLink>
  );
}

/** Advice expires, so a past time has none. */
export function NextStepText({ board, item }: NextStepProps) {
  const { snapshot, moment } = board.view;
  if (item.nextStep === null || moment !== null) return null;
  const { text, action } = item.nextStep;
  const [host, other] = commandsFor(item, snapshot, board.nowMs).hosts;
  const needsDaemon = host !== undefined && other === undefined && isHostUp(host) && host.cause !== 'booting';
  return (
    <BandStep board={board} item={item}>
      {' '}
      <div className="flex flex-wrap items-end gap-x-6 leading-6">
        <p className="min-w-0 font-medium">
          <Message text={text} />
        </p>
        {needsDaemon && <HostCommands cluster={snapshot.cluster} diagnosis={host} onlyStart />}
        {stepCommands(action, snapshot).map((each) => (
          <CommandLine key={each.description} {...each} isBare />
        ))}
        <IntendedStopLink board={board} item={item} />
      </div>
    </BandStep>
  );
}

/** Leads to the controls for a stop that was intended, such as that of a job which exits by itself. */
function IntendedStopLink({ board: { view }, item }: NextStepProps) {
  const paths = usePaths();
  const isOperator = useIsOperator();
  const action = item.nextStep?.action;
  const isStop = item.problems.every((key) => openWithKey(key, view.snapshot)?.code === 'instance-stopped');
  if (!isOperator || !isStop || action?.kind !== 'start') return null;
  const cluster = view.snapshot.cluster.key;
  const [first, other] = action.instances;
  return first !== undefined && other === undefined ? (
    <TextLink to={paths.instance(cluster, first.project, first.name)}>Dismiss or unwatch…</TextLink>
  ) : (
    <TextLink to={paths.affectedInstances(cluster, { affected: 'down', problem: item.key })}>
      Unwatch…
    </TextLink>
  );
}

type DismissButtonProps = { cluster: string; member: string; look: 'primary' | 'small' };

/** Lets an operator declare that a member which was evacuated unseen is down for maintenance. */
function DismissButton({ cluster, member, look }: DismissButtonProps) {
  const dismissal = useMutation({
    mutationFn: () => send('DELETE', memberApiPaths.problem(cluster, member)),
  });
  return (
    <>
      <GatedButton
        look={look === 'small' ? look : 'secondary'}
        disabledReason={useIsOperator() ? null : 'Only operators can dismiss problems.'}
        disabled={dismissal.isPending || dismissal.isSuccess}
        onClick={() => dismissal.mutate()}
      >
        Dismiss as maintenance
      </GatedButton>
      <Failure of={dismissal.error} className="w-full" />
    </>
  );
}
