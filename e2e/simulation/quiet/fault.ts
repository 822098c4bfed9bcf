import type { Sim } from '#sim/sim.ts';
import type { QuietStep, Setup } from '../scenario.ts';

export type PreparedFault = {
  /** Options of the cluster in Rollcall's configuration. */
  options?: object;
  /** Starts or ends the fault. Other steps may have stopped, renamed or removed its subject. */
  set(isOn: boolean): Promise<void> | void;
  close?(): void;
};

export type QuietFault = {
  /** Selects the field of the step that the problem must name. */
  subject: 'instance' | 'member';
  /** Whether the server and Rollcall's access can show the fault. Defaults to true. */
  isObservable?(setup: Setup): boolean;
  /** Set if the server cannot show the fault in a VM. */
  needsContainer?: true;
  /** Runs before Rollcall starts. */
  prepare(sim: Sim, step: QuietStep): Promise<PreparedFault> | PreparedFault;
};
