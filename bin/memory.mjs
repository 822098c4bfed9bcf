/** Node and V8 flags that reduce the proxy's memory. See docs/performance.md. */
export const FLAGS = [
  // Polling creates many short-lived objects, which fill any young generation that V8 provides.
  '--max-semi-space-size=2',
  // Large instance lists do the same to the old generation.
  '--heap-growing-percent=50',
  // Each background thread gets its own allocator arena.
  '--v8-pool-size=1',
];

/**
 * Only for the Node that Rollcall bundles. V8 has these flags for testing and can remove them, and Node
 * does not start with a flag that it does not know.
 */
export const OWN_NODE_FLAGS = [
  // Optimizing undici's WebAssembly parser takes memory that the allocator never returns.
  '--liftoff-only',
  // Collects garbage sooner, and returns the freed pages.
  '--optimize-for-size',
];

/** Settings of glibc's allocator. Other allocators ignore them, and the user's own take precedence. */
export const ALLOCATOR = {
  // An arena for each thread keeps the memory that this thread has freed.
  MALLOC_ARENA_MAX: '1',
  // A block of this size or more is returned as soon as it is freed. By default, glibc starts at 128 KiB and raises it.
  MALLOC_MMAP_THRESHOLD_: '16384',
};
