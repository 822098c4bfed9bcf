import { ChangeKind, RecordedChange } from '#core/wire/change.ts';

export const StoredChangeKind = ChangeKind;

export const StoredChange = RecordedChange;
export type StoredChange = RecordedChange;
