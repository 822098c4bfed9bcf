import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { type Diagnosis, isHostUp } from '~domain/members/unreachable.ts';
import { namesOf } from '~domain/problems/phrases.ts';
import type { ClusterIdentity } from '~wire/snapshot.ts';
import { detailQuery } from '#web/core/api/member-queries.ts';
import { daemonServices } from '#web/lib/cli.ts';
import { Choice } from '#web/ui/Choice.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { CommandLine } from '../CommandLine.tsx';

type HostCommandsProps = { cluster: ClusterIdentity; diagnosis: Diagnosis; onlyStart?: boolean };

/** Shows commands for the shell of unreachable members, unless the host was last seen running IncusOS. */
export function HostCommands({ cluster, diagnosis, onlyStart = false }: HostCommandsProps) {
  const [installation, setInstallation] = useState<string | null>(null);
  const { data } = useQuery({
    ...detailQuery(cluster.key, diagnosis.members[0]?.server_name ?? ''),
    enabled: cluster.product === 'incus',
  });
  const services = daemonServices(cluster.product);
  const service = services.find((each) => each.installation === installation) ?? services[0];
  const installations = services.flatMap((each) => each.installation ?? []);
  if (data?.server.value?.os_name === 'IncusOS')
    return (
      <p>
        IncusOS has no shell, so check the host’s console. A reboot stops its instances and can upgrade Incus.
        See <DocLink page="runbooks#incusos">IncusOS</DocLink>.
      </p>
    );
  if (onlyStart)
    return (
      <div className="flex min-w-0 flex-wrap gap-x-6 *:flex *:flex-wrap *:items-baseline *:gap-x-2">
        {services.map(({ installation: kind, start }) => (
          <CommandLine
            key={start}
            description={kind === null ? 'Start the daemon' : `Installed as ${kind}`}
            command={start}
            isBare={kind === null}
          />
        ))}
      </div>
    );
  if (service === undefined) return null;
  return (
    <div className="flex flex-col gap-2 text-ink">
      <div className="flex flex-wrap items-center gap-x-4 gap-y-1">
        <p className="font-medium">
          <UntrustedText prefix="On " text={namesOf(diagnosis.members)} />
        </p>
        {installations.length > 1 && (
          <Choice
            label="Installed as"
            options={installations}
            labels={Object.fromEntries(installations.map((name) => [name, name]))}
            selected={service.installation ?? ''}
            onSelect={setInstallation}
          />
        )}
      </div>
      <div className="flex flex-wrap gap-x-8 gap-y-2 *:max-w-full">
        <CommandLine description="Check the daemon" command={service.status} />
        <CommandLine description="Show the daemon’s log" command={service.log} />
        <CommandLine description="Start the daemon if it is stopped" command={service.start} />
        {!isHostUp(diagnosis) && (
          <CommandLine
            description="Restart the daemon if it hangs (instances keep running)"
            command={service.restart}
          />
        )}
      </div>
    </div>
  );
}
