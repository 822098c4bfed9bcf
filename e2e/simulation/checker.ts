/** The contract between a run and the checker, which sees only what users see. */

import type { AlertMessage } from '#core/wire/alerts.ts';
import type { ClusterResponse } from '#core/wire/api.ts';
import type { Delivery } from '#core/wire/incident.ts';
import type { MaintenancePlan } from '#core/wire/maintenance-run.ts';
import type { FollowedLink } from '../transcripts/links.ts';
import type { Scenario, Step } from './scenario.ts';
import type { Truth } from './truth.ts';

export const CLUSTER = 'lab';
/** The channel that receives what a person reads. */
export const CHAT_CHANNEL = 'chat';

/** Sends a request to Rollcall as an operator. */
export type Api = (
  path: string,
  init?: { method: 'POST' | 'PUT' | 'DELETE'; body?: unknown },
) => Promise<{ status: number; text: string }>;

/** One second of a run. `api` is null while Rollcall is not running. */
export type Tick = { atMs: number; truth: Truth; api: Api | null; isReceiverUp: boolean };

export type RunLog = {
  /** The steps that were possible. `toMs` is when a step was undone. */
  steps: { step: Step; fromMs: number; toMs: number | null }[];
  /** What the webhook received. It subscribes to every kind of message. */
  messages: { receivedAtMs: number; message: AlertMessage }[];
  /** What the operator saw before starting each maintenance run. */
  plans: MaintenancePlan[];
  /** When the operator began to repair what the steps had left broken. */
  repairStartedAtMs: number;
  repairedAtMs: number;
};

/** How long a false OK or a silence lasted after its deadline. If the repair ended it, it could have lasted forever. */
export type Lapse = { durationMs: number; lastsUntilRepair: boolean };

/** `kind` is the invariant and the check in it that failed, such as `no-false-green/green/member`. */
export type Violation = { kind: string; atMs: number; message: string; lapse?: Lapse };

export type InvariantResult = { invariant: string; applied: number; violations: Violation[] };

export type CheckResult = {
  invariants: InvariantResult[];
  /** The chat messages of each incident, oldest first. */
  messages: Delivery[][];
  /** The changes of the truth and of Rollcall's statements, oldest first. */
  timeline: { atMs: number; source: 'truth' | 'rollcall' | 'decision'; text: string }[];
  /** Everything that a person would read, as Markdown. */
  transcript?: string;
  /** Set with `transcript`: where the links of each incident lead. */
  links?: FollowedLink[];
};

export type Checker = {
  observe(tick: Tick): Promise<void>;
  /** Whether the run can end: everything has recovered, or the time allowed for that has passed. */
  isDone(log: RunLog): boolean;
  finish(api: Api, log: RunLog): Promise<CheckResult>;
};

/** `probablyRunning` has the unreachable members whose instances are "probably still running". */
export type PageClaims = { probablyRunning: string[] };

export type ReadPage = (response: Pick<ClusterResponse, 'snapshot' | 'verdict'>, atMs: number) => PageClaims;

export type CreateChecker = (scenario: Scenario, readPage: ReadPage) => Checker;
