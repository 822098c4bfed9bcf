import { useParams } from 'react-router';
import { RangeLinks } from '#web/core/components/charts/RangeLinks.tsx';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useAt } from '#web/core/url/at.tsx';
import { UsageView } from './UsageView.tsx';

/** Shows the usage of all members together. */
export function UsagePage() {
  const { cluster = '' } = useParams();
  const { view, look, nowMs } = useDashboard(cluster);
  const at = useAt();
  const [only = null, other] = view.snapshot.members;
  useLevelTitle(look, 'Usage', view.snapshot.cluster.name);
  return (
    <main className="flex w-full max-w-[120rem] flex-col gap-3">
      <header className="flex flex-wrap items-center justify-between gap-2">
        <h1 className="text-xl font-medium">Usage</h1>
        <RangeLinks nowMs={nowMs} />
      </header>
      <UsageView key={`${cluster} ${at}`} scope={{ cluster, member: other ? null : only, at, view, nowMs }} />
    </main>
  );
}
