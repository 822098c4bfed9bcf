import { UsageView } from '../usage/UsageView.tsx';
import { useMember } from './member-context.tsx';

export const UsageTab = () => <UsageView scope={useMember()} />;
