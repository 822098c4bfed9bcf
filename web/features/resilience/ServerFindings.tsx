import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useAt } from '#web/core/url/at.tsx';
import { resilienceQuery } from './api/resilience.ts';
import { FindingsPanel } from './FindingsPanel.tsx';

/** Some findings, such as a pool that is filling up, concern a standalone server too, which has no Resilience tab. */
export function ServerFindings({ cluster }: { cluster: string }): ReactNode {
  const { data } = useQuery(resilienceQuery(cluster, useAt()));
  return data !== undefined && data.findings.length > 0 && <FindingsPanel findings={data.findings} />;
}
