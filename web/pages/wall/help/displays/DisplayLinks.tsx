import { useMutation, useQuery } from '@tanstack/react-query';
import { useId, useState } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import { MAX_DISPLAY_NAME } from '~wire/display.ts';
import { displaysQuery, createDisplay } from '../../../../api/displays.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Failure } from '../../../../ui/Failure.tsx';
import { UntrustedText } from '../../../../ui/UntrustedText.tsx';
import type { WallChoice } from '../../../../url/wall-link.ts';
import { control } from '../fields.tsx';
import { DisplayList } from './DisplayList.tsx';
import { NewDisplayLink } from './NewDisplayLink.tsx';

type DisplayLinksProps = { choice: WallChoice; clusters: readonly ClusterSummary[] };

/** Creates and lists display links, which let unattended screens show a wall without a login. */
export function DisplayLinks({ choice, clusters }: DisplayLinksProps) {
  const nameId = useId();
  const [name, setName] = useState('');
  const displays = useQuery(displaysQuery());
  const creating = useMutation(createDisplay());
  const { cluster } = choice;
  const nameOf = (key: string): string => clusters.find((each) => each.key === key)?.name ?? key;
  const submit = (): void =>
    creating.mutate(
      { name, clusters: cluster === null ? 'all' : [cluster] },
      { onSuccess: () => setName('') },
    );
  return (
    <section aria-labelledby={`${nameId}-title`} className="flex flex-col gap-5 border-t border-line pt-4">
      <header className="flex flex-col gap-1">
        <h2 id={`${nameId}-title`} className="text-lg font-semibold">
          Display links{' '}
        </h2>
        <p className="max-w-[44rem] text-soft">
          The link above requires a new login each time the session expires. A display link requires no login.
          It shows only the wall of the selected clusters and is valid until you revoke it.
        </p>
      </header>
      <form
        className="flex flex-wrap items-end gap-x-4 gap-y-3"
        onSubmit={(event) => {
          event.preventDefault();
          submit();
        }}
      >
        <div className="flex min-w-0 flex-col gap-1">
          <label htmlFor={nameId} className="font-semibold">
            Display name
          </label>
          <input
            id={nameId}
            required
            maxLength={MAX_DISPLAY_NAME}
            value={name}
            onChange={({ target }) => setName(target.value)}
            placeholder="Lobby screen"
            autoComplete="off"
            className={`${control} w-56`}
          />
        </div>
        <Button type="submit" disabled={creating.isPending || name.trim() === ''}>
          Create display link
        </Button>
        <p className="basis-full text-sm text-soft">
          For {cluster === null ? 'all clusters' : <UntrustedText text={nameOf(cluster)} />}, as selected
          above.
        </p>
        <Failure of={creating.error} className="basis-full" />
      </form>
      {creating.data !== undefined && (
        <NewDisplayLink
          key={creating.data.display.id}
          created={creating.data}
          choice={choice}
          onDone={creating.reset}
        />
      )}
      {displays.isError && <p className="text-soft">{displays.error.message}</p>}
      {displays.data !== undefined && <DisplayList displays={displays.data} nameOf={nameOf} />}
    </section>
  );
}
