import type { ReactNode } from 'react';
import { type Copy, findNewestCopy } from '~domain/instances/copies.ts';
import type { Instance } from '~wire/instance.ts';
import { Fact, Unknown } from '#web/core/components/FactList.tsx';
import { RelativeTime } from '#web/core/components/time/RelativeTime.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Note, ReadAt } from './InspectionFacts.tsx';

const KINDS: Readonly<Record<Copy['kind'], string>> = {
  snapshot: 'A snapshot in the same pool',
  backup: 'A backup on the server',
  export: 'An export, if the client saved it',
  replica: 'A replica on another cluster',
};

type ReadingProps = { label: string; reading: Instance['newestSnapshot']; nowMs: number };

function ReadingFact({ label, reading, nowMs }: ReadingProps): ReactNode {
  const { value, observedAtMs } = reading ?? {};
  return (
    <Fact label={label}>
      {value === undefined && <Unknown />}
      {value === null && 'none'}
      {value && (
        <>
          <UntrustedText text={value.name} />, <Timestamp atMs={value.createdAtMs} nowMs={nowMs} />
        </>
      )}
      {observedAtMs !== undefined && <ReadAt atMs={observedAtMs} nowMs={nowMs} />}
    </Fact>
  );
}

/** The newest copy, and then the newest of each kind. */
export function CopyFacts({ instance, nowMs }: { instance: Instance; nowMs: number }): ReactNode {
  const { newestSnapshot, newestBackup, exportedAtMs, replica } = instance;
  const copy = findNewestCopy(instance);
  return (
    <>
      <Fact label="Newest copy">
        {copy === undefined && <Unknown />}
        {copy === null && 'none known'}
        {copy && <RelativeTime atMs={copy.atMs} nowMs={Math.max(nowMs, copy.atMs)} />}
        {copy !== undefined && <Note>{copy ? KINDS[copy.kind] : 'Other tools may have made one'}</Note>}
      </Fact>
      <ReadingFact label="Newest snapshot" reading={newestSnapshot} nowMs={nowMs} />
      {newestBackup?.value && <ReadingFact label="Newest backup" reading={newestBackup} nowMs={nowMs} />}
      {exportedAtMs !== undefined && (
        <Fact label="Newest export">
          Requested, with data from <Timestamp atMs={exportedAtMs} nowMs={nowMs} />
        </Fact>
      )}
      {replica && (
        <Fact label="Replica">
          On <UntrustedText text={replica.link} />, <Timestamp atMs={replica.atMs} nowMs={nowMs} />
        </Fact>
      )}
    </>
  );
}
