/** Starts and controls viewers-process.ts, which simulates browsers. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { pinned } from './actor.ts';
import { type ViewersTask, ViewersTotals } from './viewers-protocol.ts';

export type Viewers = {
  totals(): Promise<ViewersTotals>;
  close(): Promise<void>;
};

/** Resolves when every viewer has received the cluster view. */
export async function startViewers(task: ViewersTask): Promise<Viewers> {
  const program = join(import.meta.dirname, 'viewers-process.ts');
  const [command, args] = pinned('load', process.execPath, [program, JSON.stringify(task)]);
  const child = spawn(command, args, { stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
  const ended = once(child, 'exit');
  const nextMessage = (): Promise<unknown> =>
    Promise.race([
      once(child, 'message').then(([message]) => message),
      ended.then(() => {
        throw new Error('the viewers process exited');
      }),
    ]);
  await nextMessage();
  return {
    async totals() {
      const reply = nextMessage();
      child.send('totals');
      return ViewersTotals.parse(await reply);
    },
    async close() {
      child.disconnect();
      await ended;
    },
  };
}
