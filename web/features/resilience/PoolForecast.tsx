import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useAt } from '#web/core/url/at.tsx';
import { forecastQuery } from './api/resilience.ts';
import { FindingsPanel } from './FindingsPanel.tsx';

/** The member's pools that will soon be full. The finding of a shared pool names no member. */
export function PoolForecast({ cluster, member }: { cluster: string; member: string }): ReactNode {
  const { data, isSuccess } = useQuery(forecastQuery(cluster, useAt()));
  const findings = (isSuccess ? data.findings : []).filter(
    ({ code, members }) => code === 'pool-filling' && (members.length === 0 || members.includes(member)),
  );
  return findings.length > 0 && <FindingsPanel findings={findings} />;
}
