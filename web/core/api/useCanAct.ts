import { useQuery } from '@tanstack/react-query';
import { useAt } from '../url/at.tsx';
import { actionsQuery } from './cluster-actions.ts';

/** Whether the user may start actions on the cluster. Always false while viewing history. */
export function useCanAct(cluster: string): boolean {
  const live = useAt() === 'live';
  const { data } = useQuery({ ...actionsQuery(cluster), enabled: live && cluster !== '' });
  return live && data?.refusal === null;
}
