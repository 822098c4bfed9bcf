import { useQuery } from '@tanstack/react-query';
import { Sentence } from '#web/core/components/Sentence.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { outlookQuery } from './api/resilience.ts';

/** Names the instances that would stay down if the member failed. */
export function MemberOutlook({ cluster, member }: { cluster: string; member: string }) {
  const { data, isSuccess } = useQuery(outlookQuery(cluster, member, useAt()));
  return isSuccess && <Sentence text={` · ${data.outlook}`} members={[member]} unlinked={member} />;
}
