import { Suspense as ReactSuspense, type SuspenseProps, useState, useSyncExternalStore } from 'react';

const noopSubscribe = (): (() => void) => () => {};

/** True during server rendering and hydration, when the output must not depend on browser-only values. */
export const useHydrating = (): boolean =>
  useSyncExternalStore(
    noopSubscribe,
    () => false,
    () => true,
  );

/**
 * Like React's Suspense, but adds no boundary around server-rendered content, so hydration waits for lazy
 * children. With a boundary, the first update would replace that content with the fallback.
 */
export function Suspense(props: SuspenseProps) {
  const hydrating = useHydrating();
  const [isServerRendered] = useState(hydrating);
  return isServerRendered ? props.children : <ReactSuspense {...props} />;
}
