import { randomBytes } from 'node:crypto';
import { beforeEach, describe, expect, it } from 'vitest';
import type { SessionRevocation } from '../history/store.ts';
import type { SealKey } from './seal.ts';
import type { Identity, SessionGrant } from './session.ts';
import { type GrantResolvers, createSessions } from './sessions.ts';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const LIMITS = { idleMs: 10 * HOUR, longestMs: 3 * DAY };
const ANA: Identity = { by: 'account', name: 'ana', role: 'operator', clusters: 'all', mark: 'm1' };

const key: SealKey = { id: 'k', key: randomBytes(32) };
let nowMs = 0;
let standing: SessionGrant | null;
let kept: SessionRevocation[];
beforeEach(() => {
  nowMs = Date.UTC(2026, 10, 26);
  standing = { role: 'operator', clusters: 'all', limits: LIMITS };
  kept = [];
});

/** Simulates a restart with the stored revocations. */
const start = (standings: GrantResolvers = { account: () => standing }) =>
  createSessions({
    keys: { current: () => key, all: () => [key] },
    standings,
    endings: [...kept],
    saveRevocation: (ending) => kept.push(ending),
    now: () => nowMs,
  });

describe('a session', () => {
  it('is restored from its cookie across restarts', () => {
    const { viewer, sealed } = start().begin(ANA);
    expect(viewer).toMatchObject({ name: 'ana', role: 'operator', by: 'account', clusters: 'all' });
    expect(start().find(sealed)).toEqual(viewer);
  });

  it('ends when another proxy ends it', () => {
    const [here, there] = [start(), start()];
    const { viewer, sealed } = here.begin(ANA);
    let ended = 0;
    here.onSessionEnd(viewer, () => (ended += 1));
    const same = there.find(sealed);
    if (same !== null) there.endAll(same);
    expect(here.find(sealed)).toEqual(viewer);
    here.applyRevocations(kept);
    expect([here.find(sealed), ended]).toEqual([null, 1]);
    expect(here.find(here.begin(ANA).sealed)).not.toBeNull();
  });

  it('survives a temporary forward clock jump without being extended', () => {
    const sessions = createSessions({
      keys: { current: () => key, all: () => [key] },
      standings: { account: () => standing },
      endings: [],
      saveRevocation: () => {},
      now: () => nowMs + 30 * DAY,
      endsBy: () => nowMs,
    });
    const { sealed } = start().begin(ANA);
    nowMs += 2 * HOUR;
    const viewer = sessions.find(sealed);
    const renewed = viewer === null ? null : sessions.renew(viewer);
    expect(start().find(renewed?.sealed ?? '')?.session?.endsAtMs).toBe(nowMs + LIMITS.idleMs);
  });

  it('expires when idle', () => {
    const sessions = start();
    const { viewer, sealed } = sessions.begin(ANA);
    expect(viewer.session?.endsAtMs).toBe(nowMs + LIMITS.idleMs);
    nowMs += LIMITS.idleMs - 1;
    expect(sessions.find(sealed)).not.toBeNull();
    nowMs += 1;
    expect(sessions.find(sealed)).toBeNull();
  });

  it('is renewed while in use, up to its maximum lifetime', () => {
    const sessions = start();
    let { sealed } = sessions.begin(ANA);
    let renewals = 0;
    for (let minute = 0; minute < 72 * 60; minute += 1) {
      const viewer = sessions.find(sealed);
      if (viewer === null) throw new Error(`ended after ${minute} min`);
      const renewed = sessions.renew(viewer);
      if (renewed !== null) {
        renewals += 1;
        expect(renewed.sealed).not.toBe(sealed);
        ({ sealed } = renewed);
      }
      nowMs += 60_000;
    }
    expect(renewals).toBe(71);
    expect(sessions.find(sealed)).toBeNull();
  });

  it('takes its role from the current configuration', () => {
    const { sealed } = start().begin(ANA);
    standing = { role: 'viewer', clusters: ['lab'], limits: LIMITS };
    expect(start().find(sealed)).toMatchObject({ role: 'viewer', clusters: ['lab'] });
    standing = null;
    expect(start().find(sealed)).toBeNull();
  });

  it('is invalid once its login method is removed', () => {
    const { sealed } = start().begin(ANA);
    expect(start({}).find(sealed)).toBeNull();
  });

  it.each(['', 'x', 'a.b.c.d.e'])('is not parsed from %j', (sealed) => {
    expect(start().find(sealed)).toBeNull();
  });
});

describe('logging out', () => {
  it('ends only the current session, even after a restart', () => {
    const sessions = start();
    const [one, other] = [sessions.begin(ANA), sessions.begin(ANA)];
    sessions.end(one.viewer);
    for (const each of [sessions, start()]) {
      expect(each.find(one.sealed)).toBeNull();
      expect(each.find(other.sealed)).not.toBeNull();
    }
  });

  it('also invalidates renewed cookies', () => {
    const sessions = start();
    const { viewer, sealed } = sessions.begin(ANA);
    nowMs += 2 * HOUR;
    const renewed = sessions.renew(viewer);
    sessions.end(viewer);
    expect([sealed, renewed?.sealed ?? ''].map(sessions.find)).toEqual([null, null]);
    expect(sessions.renew(viewer)).toBeNull();
  });

  it("everywhere ends all of the user's earlier sessions", () => {
    const sessions = start();
    const [one, other, ben] = [
      sessions.begin(ANA),
      sessions.begin(ANA),
      sessions.begin({ ...ANA, name: 'ben' }),
    ];
    sessions.endAll(one.viewer);
    // Start a session in the same millisecond.
    const later = sessions.begin(ANA);
    for (const each of [sessions, start()]) {
      expect([one, other].map(({ sealed }) => each.find(sealed))).toEqual([null, null]);
      expect(each.find(ben.sealed)).not.toBeNull();
      expect(each.find(later.sealed)).not.toBeNull();
    }
  });

  it("is remembered for the session's maximum lifetime", () => {
    const sessions = start();
    const { viewer } = sessions.begin(ANA);
    sessions.end(viewer);
    expect(kept).toEqual([
      { kind: 'session', subject: viewer.session?.id, atMs: nowMs, untilMs: nowMs + LIMITS.longestMs },
    ]);
  });
});

describe('activity tied to a session', () => {
  const listening = (sessions: ReturnType<typeof start>) => {
    const { viewer, sealed } = sessions.begin(ANA);
    const heard = { ended: 0 };
    const stop = sessions.onSessionEnd(viewer, () => {
      heard.ended += 1;
    });
    return { viewer, sealed, heard, stop };
  };

  it('ends immediately on logout, once', () => {
    const sessions = start();
    const [one, other, left] = [listening(sessions), listening(sessions), listening(sessions)];
    left.stop();
    sessions.end(one.viewer);
    expect([one, other].map(({ heard }) => heard.ended)).toEqual([1, 0]);
    sessions.endAll(other.viewer);
    sessions.check();
    expect([one, other, left].map(({ heard }) => heard.ended)).toEqual([1, 1, 0]);
  });

  it('ends at the idle timeout', () => {
    const sessions = start();
    const { heard } = listening(sessions);
    nowMs += LIMITS.idleMs - 1;
    sessions.check();
    expect(heard.ended).toBe(0);
    nowMs += 1;
    sessions.check();
    expect(heard.ended).toBe(1);
  });

  it('continues while the session is used elsewhere, up to its maximum lifetime', () => {
    const sessions = start();
    const { sealed, heard } = listening(sessions);
    let text = sealed;
    while (nowMs < Date.UTC(2026, 10, 26) + LIMITS.longestMs - 3 * HOUR) {
      nowMs += 2 * HOUR;
      const viewer = sessions.find(text);
      text = (viewer === null ? null : sessions.renew(viewer))?.sealed ?? text;
      sessions.check();
    }
    expect(heard.ended).toBe(0);
    nowMs += 3 * HOUR;
    sessions.check();
    expect(heard.ended).toBe(1);
  });

  it('ends when the account is gone', () => {
    const sessions = start();
    const { heard } = listening(sessions);
    standing = null;
    sessions.check();
    expect(heard.ended).toBe(1);
  });
});
