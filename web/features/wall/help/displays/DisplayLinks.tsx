import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import { MAX_DISPLAY_NAME } from '~wire/display.ts';
import { createDisplay, displaysQuery } from '#web/core/api/displays.ts';
import { ClusterScope, DisplayList } from '#web/core/components/access/DisplayList.tsx';
import { useWidestScope } from '#web/core/components/access/useWidestScope.ts';
import type { WallChoice } from '#web/features/wall/url/wall-link.ts';
import { Button } from '#web/ui/Button.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Failure } from '#web/ui/Failure.tsx';
import { Field, Input } from '#web/ui/Field.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { NewDisplayLink } from './NewDisplayLink.tsx';

type DisplayLinksProps = { choice: WallChoice; clusters: readonly ClusterSummary[] };

/** Creates and lists display links, which let unattended screens show a wall without a login. */
export function DisplayLinks({ choice, clusters }: DisplayLinksProps) {
  const [name, setName] = useState('');
  const creating = useMutation(createDisplay());
  const { cluster } = choice;
  const widest = useWidestScope(clusters);
  const scope = cluster === null ? widest : [cluster];
  const isRevoked = useQuery(displaysQuery()).data?.some(
    ({ id, revokedAtMs }) => id === creating.data?.display.id && revokedAtMs !== null,
  );
  const submit = (): void => creating.mutate({ name, clusters: scope }, { onSuccess: () => setName('') });
  return (
    <Panel title="Display links">
      <div className="flex flex-col gap-4 border-b border-line px-5 py-4">
        <p className="max-w-[44rem] text-soft">
          The wall’s link requires a new login each time the session expires. A display link requires no
          login. It shows only the wall of the selected clusters and is valid until you revoke it.
        </p>
        <form
          className="flex flex-wrap items-end gap-x-3 gap-y-2"
          onSubmit={(event) => {
            event.preventDefault();
            submit();
          }}
        >
          <Field label="Display name">
            {(control) => (
              <Input
                {...control}
                required
                maxLength={MAX_DISPLAY_NAME}
                value={name}
                onChange={({ target }) => setName(target.value)}
                placeholder="Lobby screen"
                className="w-56"
              />
            )}
          </Field>
          <Button type="submit" disabled={creating.isPending || name.trim() === ''}>
            Create display link
          </Button>
          <p className="basis-full text-sm text-soft">
            For <ClusterScope scope={scope} clusters={clusters} />, as selected above.
          </p>
          <Failure of={creating.error} className="basis-full" />
        </form>
        {creating.data !== undefined && !isRevoked && (
          <NewDisplayLink
            key={creating.data.display.id}
            created={creating.data}
            choice={choice}
            onDone={creating.reset}
          />
        )}
      </div>
      <DisplayList
        clusters={clusters}
        empty={<EmptyState title="No active display links">Enter a name above to create one.</EmptyState>}
      />
    </Panel>
  );
}
