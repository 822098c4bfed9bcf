import { useViewer } from '#web/core/api/live-context.tsx';

/** If login is disabled, every user is an operator. */
export const useIsOperator = (): boolean => useViewer()?.role !== 'viewer';
