/** The places in the core's pages that features can fill. `web/app/slots.tsx` fills them. */

import {
  type ComponentProps,
  type ComponentType,
  type ElementType,
  type ReactNode,
  createContext,
  use,
} from 'react';
import type { BriefingItem } from '~wire/briefing.ts';
import type { IncidentSummary } from '~wire/incident.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { Instance } from '~wire/instance.ts';
import type { Operation } from '~wire/operation.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Warning } from '~wire/warning.ts';
import type { ClusterDashboard } from './useDashboard.ts';

/** Replaces `children` if the user can take the item's next step in Rollcall. Without `look`, it only hides them. */
export type StepProps = {
  board: ClusterDashboard;
  item: BriefingItem;
  look?: 'primary' | 'small';
  children: ReactNode;
};

export type HeaderProps = { cluster: string } & (
  | { member: string; instance?: undefined }
  | { instance: InstanceRef; value: Instance | null; stale: boolean }
);

export type RowProps =
  | { kind: 'cluster' }
  | { kind: 'member' | 'group'; name: string }
  | { kind: 'instances'; selected: readonly Instance[]; all: readonly Instance[] }
  | { kind: 'operation'; operation: Operation }
  | { kind: 'warning'; warning: Warning };

export type DigestProps = {
  /** Omit it for all clusters, and pass `nameOf`. */
  cluster?: string;
  nameOf?: (cluster: string) => string;
  /** The cluster whose database availability is shown. */
  availabilityOf?: ClusterSnapshot;
  /** The cluster's state. Its notices are shown at once, and also while there is no digest. */
  board?: ClusterDashboard;
  /** While this fails, the digest can be late or missing. */
  recording?: ClusterSnapshot['recording'];
  /** The digest is loaded again when one of these opens or ends. */
  incidents: readonly ({ id: string } | null | undefined)[];
  nowMs: number;
};

export type Slots = {
  AssumedHealing: ComponentType<{ cluster: string }>;
  BandStep: ComponentType<StepProps>;
  BandIncident: ComponentType<{ incident: IncidentSummary }>;
  BandOutlook: ComponentType<{ cluster: string; member: string }>;
  Digest: ComponentType<DigestProps>;
  /** Renders `prefix` and the number of lines in "Worth a look", unless that number is 0. */
  LookCount: ComponentType<Omit<DigestProps, 'nowMs'> & { prefix: string }>;
  HeaderTools: ComponentType<HeaderProps>;
  HeaderNote: ComponentType<{ cluster: string; member: string | null; instance?: InstanceRef }>;
  PoolForecast: ComponentType<{ cluster: string; member: string }>;
  RowTools: ComponentType<RowProps>;
};

const Empty = () => null;

export const SlotsContext = createContext<Slots>({
  AssumedHealing: Empty,
  BandStep: ({ children }) => children,
  BandIncident: Empty,
  BandOutlook: Empty,
  Digest: Empty,
  LookCount: Empty,
  HeaderTools: Empty,
  HeaderNote: Empty,
  PoolForecast: Empty,
  RowTools: Empty,
});

function slot<Name extends keyof Slots>(name: Name): (props: ComponentProps<Slots[Name]>) => ReactNode {
  return function Slot(props) {
    const Filling: ElementType = use(SlotsContext)[name];
    return <Filling {...props} />;
  };
}

export const AssumedHealing = slot('AssumedHealing');
export const BandStep = slot('BandStep');
export const BandIncident = slot('BandIncident');
export const BandOutlook = slot('BandOutlook');
export const Digest = slot('Digest');
export const LookCount = slot('LookCount');
export const HeaderTools = slot('HeaderTools');
export const HeaderNote = slot('HeaderNote');
export const PoolForecast = slot('PoolForecast');
export const RowTools = slot('RowTools');
