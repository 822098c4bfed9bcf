/** Previews and runs actions through Rollcall's API. */

import { randomUUID } from 'node:crypto';
import { expect } from 'vitest';
import { type Action, ActionPreview, ActionsResponse } from '#core/wire/action.ts';
import { eventually } from '#e2e/contract/eventually.ts';
import type { ActionsFixture } from '../actions-fixture.ts';

/** The keys of the risks that report unreadable inputs. */
const DATA_GAP = /^(?:visibility|limit )/;
const RETRY = { pauseMs: 1000 };

export type Operator = {
  preview(action: Action): Promise<ActionPreview>;
  /** Sends the request to start an action, and returns Rollcall's response. */
  start(action: Action): Promise<{ id: string; status: number; body: unknown }>;
  /** Resolves when the action has ended: with its error, or null if it succeeded. */
  run(action: Action): Promise<string | null>;
};

export async function connectToRollcall(desk: ActionsFixture): Promise<Operator> {
  const token = (await desk.shell('cat rollcall.token')).trim();
  const post = (path: string, body: object): Promise<Response> =>
    fetch(`${desk.url}/api/clusters/prod${path}`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'x-rollcall': '1', 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
  const start: Operator['start'] = async (action) => {
    const id = randomUUID();
    const response = await post('/actions', { id, action });
    return { id, status: response.status, body: await response.json() };
  };
  return {
    // On a busy machine a read can time out. Rollcall then reports a gap or refuses to start, and a user would retry.
    preview: (action) =>
      eventually(async () => {
        const preview = ActionPreview.parse(await (await post('/actions/preview', { action })).json());
        expect(preview.refusal).toBe(null);
        expect(Object.keys(preview.risks).filter((key) => DATA_GAP.test(key))).toEqual([]);
        return preview;
      }, RETRY),
    start,
    async run(action) {
      const { id } = await eventually(async () => {
        const response = await start(action);
        expect(response.status, JSON.stringify(response.body)).toBe(202);
        return response;
      }, RETRY);
      const { state, message } = await eventually(
        async () => {
          const { runs } = ActionsResponse.parse(JSON.parse(await desk.read('/actions')));
          const run = runs.find((each) => each.id === id);
          if (run === undefined || run.state === 'running')
            throw new Error(`${action.kind} is still running`);
          return run;
        },
        { pauseMs: 250 },
      );
      expect(state, message ?? '').not.toBe('unknown');
      return state === 'done' ? null : (message ?? state);
    },
  };
}
