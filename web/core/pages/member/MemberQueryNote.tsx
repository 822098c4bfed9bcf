import { QueryStatusNote as Note, type QueryStatusNoteProps } from '#web/core/components/QueryStatusNote.tsx';
import { useMember } from './member-context.tsx';

/** Explains why a section of the member page is missing or stale. */
export function MemberQueryNote(props: Omit<QueryStatusNoteProps, 'cluster' | 'nowMs'>) {
  const { view, nowMs } = useMember();
  return <Note cluster={view.snapshot.cluster} nowMs={nowMs} {...props} />;
}
