import { useLocation } from 'react-router';
import { Prose } from '#web/ui/Prose.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { KnownClusters } from '../components/KnownClusters.tsx';

export function NotFoundPage() {
  const { pathname } = useLocation();
  usePageTitle('Page not found');
  return (
    <Prose title="Page not found">
      <p>
        There is no page at <UntrustedText text={pathname} className="font-mono text-base" />.
      </p>
      <KnownClusters />
    </Prose>
  );
}
