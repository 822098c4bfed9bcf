// With how little memory Rollcall serves: what Node and the C library have to be told before they begin.

/**
 * What comes and goes with every answer of a cluster fills whatever space V8 gives it. So it is to collect garbage once there is half as much
 * as what is in use, and 2 MiB of what is new. With less room it does little else where there are many members.
 *
 * During a busy start everything lives long. V8 is not to conclude from that where to put such things for good, and one thread beside ours
 * does its work with less time lost than four. Our thread collects new garbage alone: waking the other costs more than it saves.
 * Baseline code takes 2 to 5 MiB, and saves a millisecond for a page and nothing in polling.
 */
export const FLAGS = [
  '--max-semi-space-size=2',
  '--heap-growing-percent=50',
  '--no-allocation-site-pretenuring',
  '--v8-pool-size=1',
  '--no-parallel-scavenge',
  '--no-sparkplug',
];

/** What threads have given back is there for all of them, and large pieces go back to the system at once. Others than glibc know nothing of it. */
export const VARIABLES = {
  MALLOC_ARENA_MAX: '1',
  MALLOC_MMAP_THRESHOLD_: '131072',
  MALLOC_TRIM_THRESHOLD_: '131072',
};
