/** Creates Rollcall's log, and takes its decisions about incidents and messages for the timeline. */

import { type LevelWithSilent, type Logger, levels } from 'pino';
import { z } from 'zod';
import { createLog } from '#core/util/log.ts';
import type { CheckResult } from './checker.ts';
import { trueNow } from './clock.ts';

const Line = z.object({
  level: z.number(),
  msg: z.string().optional(),
  problem: z.string().optional(),
  channel: z.string().optional(),
  reason: z.unknown().optional(),
  opens: z.boolean().optional(),
  sends: z.boolean().optional(),
});

export function createTimelineLog(level: LevelWithSilent, timeline: CheckResult['timeline']): Logger {
  const shownFrom = levels.values[level] ?? Infinity;
  return createLog(level === 'trace' ? level : 'debug', {
    write(text) {
      const line = Line.parse(JSON.parse(text));
      if (line.level >= shownFrom) process.stderr.write(text);
      if (line.msg !== 'decision') return;
      const { problem, channel, opens, sends, reason } = line;
      const result =
        problem === undefined
          ? `${channel} gets ${sends ? 'a' : 'no'} message`
          : `${problem} is ${opens ? 'in the' : 'in no'} incident`;
      timeline.push({ atMs: trueNow(), source: 'decision', text: `${result}: ${String(reason)}` });
    },
  });
}
