/** Predicates and assertions on the views of a stream. */

import { expect } from 'vitest';
import type { Member } from '#core/wire/snapshot.ts';
import type { Reason, ReasonCode } from '#core/wire/verdict.ts';
import { type ViewSample, describeViews } from './timeline.ts';

export function memberIn({ view }: ViewSample, name: string): Member | undefined {
  return view.snapshot.members.find(({ server_name }) => server_name === name);
}

export const reasonIn = ({ verdict }: ViewSample, code: ReasonCode): Reason | undefined =>
  verdict.reasons.find((reason) => reason.code === code);

export const isSilent =
  (name: string) =>
  (sample: ViewSample): boolean =>
    memberIn(sample, name)?.probe.state === 'silent';

/** Whether the latest poll of the member list succeeded. */
export const isListed = ({ view }: ViewSample): boolean => view.snapshot.parts.members.status === 'ok';

/** Whether exactly these members are listed, all are Online and reachable, and the verdict is ok. */
export const isHealthy =
  (names: readonly string[]) =>
  (sample: ViewSample): boolean => {
    const { members } = sample.view.snapshot;
    return (
      sample.verdict.level === 'ok' &&
      isListed(sample) &&
      members.length === names.length &&
      names.every((name) => {
        const member = memberIn(sample, name);
        return member?.status === 'Online' && member.probe.state === 'answering';
      })
    );
  };

/** Asserts that every survivor responded to a probe after the first view, and was never missing or Offline. */
export function expectSurvivorsLive(samples: readonly ViewSample[], survivors: readonly string[]): void {
  const sinceMs = samples[0]?.atMs ?? 0;
  const story = describeViews(samples, sinceMs);
  for (const name of survivors) {
    const seen = samples.map((sample) => memberIn(sample, name));
    const answered = seen.some(
      (member) => member?.probe.state === 'answering' && (member.probe.observedAtMs ?? 0) > sinceMs,
    );
    expect(answered, `${name} responded to a probe\n${story}`).toBe(true);
    const statuses = seen.map((member) => member?.status ?? 'left out');
    expect(statuses, `${name} is always listed\n${story}`).not.toContain('left out');
    expect(statuses, `${name} is never shown as Offline\n${story}`).not.toContain('Offline');
  }
}

/** Asserts that a stale list with every member Offline was never shown as the cluster's state. */
export function expectNoMassOutage(samples: readonly ViewSample[]): void {
  const story = describeViews(samples, samples[0]?.atMs ?? 0);
  for (const sample of samples) {
    const { members } = sample.view.snapshot;
    const allOffline = members.every(({ status }) => status === 'Offline');
    expect(allOffline, `all Offline on the page\n${story}`).toBe(false);
    expect(reasonIn(sample, 'all-offline'), story).toBeUndefined();
  }
}
