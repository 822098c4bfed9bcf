import type { Clock } from '../core/util/clock.ts';
import type { NewOperation, Operation, Operations } from './operations.ts';
import type { Timings } from './timings.ts';

export type BackgroundOperation = NewOperation & {
  seconds: number;
  /**
   * The server's name for the stage, such as `download` or `migrate`. Without a stage, no progress is
   * reported.
   */
  stage?: string | undefined;
  /** If set, the operation fails with this error. */
  error?: string | undefined;
};

const bytesPerSecond = 97_300_000;

/**
 * Servers report progress twice: as a text under a per-stage key, and as separate fields. All values are
 * strings.
 */
const progressOf = (stage: string, percent: number): Record<string, unknown> => ({
  [`${stage}_progress`]: `${stage.endsWith('unpack') ? 'Unpack' : 'rootfs'}: ${percent}% (97.30MB/s)`,
  progress: { percent: String(percent), speed: String(bytesPerSecond), stage },
});

/**
 * Runs an operation that reports progress every second until it finishes, is canceled or its member goes
 * down.
 */
export function runInBackground(
  { seconds, stage, error, ...newOperation }: BackgroundOperation,
  { clock, timings, operations }: { clock: Clock; timings: Timings; operations: Operations },
): Operation {
  const operation = operations.start({
    ...newOperation,
    ...(stage === undefined ? {} : { metadata: progressOf(stage, 0) }),
  });
  const steps = Math.max(1, Math.ceil(seconds));
  const stepMs = (seconds / steps) * timings.secondMs;
  const step = (done: number): void => {
    clock.setTimeout(() => {
      if (done === steps) operations.finish(operation.id, error);
      else {
        if (stage !== undefined)
          operations.progress(operation.id, progressOf(stage, Math.floor((100 * done) / steps)));
        step(done + 1);
      }
    }, stepMs);
  };
  step(1);
  return operation;
}
