import {
  Component,
  type ReactNode,
  Suspense as ReactSuspense,
  type SuspenseProps,
  useState,
  useSyncExternalStore,
} from 'react';

const noopSubscribe = (): (() => void) => () => {};

/** True during server rendering and hydration, when the output must not depend on browser-only values. */
export const useHydrating = (): boolean =>
  useSyncExternalStore(
    noopSubscribe,
    () => false,
    () => true,
  );

/** The messages of Chromium, Firefox and WebKit. A failed import has no code of its own. */
const isFailedImport = (error: unknown): boolean =>
  error instanceof TypeError && /dynamically imported module|module script failed/i.test(error.message);

type BoundaryProps = { failure: ReactNode; children: ReactNode };

/** Other errors are left to the page. */
class ImportBoundary extends Component<BoundaryProps, { error?: unknown }> {
  override state: { error?: unknown } = {};
  static getDerivedStateFromError = (error: unknown) => ({ error });
  override render() {
    const { error } = this.state;
    if (error !== undefined && !isFailedImport(error))
      throw error instanceof Error ? error : new Error('Rendering failed', { cause: error });
    return error === undefined ? this.props.children : this.props.failure;
  }
}

const FAILURE = (
  <span role="alert" className="block p-2 text-sm text-soft">
    This part failed to load. Reload the page to try again.
  </span>
);

/**
 * Like React's Suspense, but adds no boundary around server-rendered content, so hydration waits for lazy
 * children. With a boundary, the first update would replace that content with the fallback. Shows `failure` if
 * their code does not load.
 */
export function Suspense({ failure = FAILURE, ...props }: SuspenseProps & { failure?: ReactNode }) {
  const hydrating = useHydrating();
  const [isServerRendered] = useState(hydrating);
  return (
    <ImportBoundary failure={failure}>
      {isServerRendered ? props.children : <ReactSuspense {...props} />}
    </ImportBoundary>
  );
}
