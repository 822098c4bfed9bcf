import { lazy } from 'react';

/** Load the chart library only when there is data to draw. */
export const LazyChart = lazy(async () => ({ default: (await import('#web/ui/Chart.tsx')).Chart }));
