import { UsageView } from '../usage/UsageView.tsx';
import { useMember } from './member-context.tsx';

export function UsageTab() {
  const scope = useMember();
  return <UsageView key={`${scope.cluster} ${scope.at}`} scope={scope} />;
}
