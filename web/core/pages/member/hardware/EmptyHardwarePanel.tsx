import { Panel } from '#web/ui/Panel.tsx';

/** Placeholder for a hardware category that is empty or that the server does not report. */
export function EmptyHardwarePanel({ title, reported = false }: { title: string; reported?: boolean }) {
  return (
    <Panel title={title}>
      <p className="px-5 py-3 text-soft">{reported ? 'None.' : 'Not reported by the server.'}</p>
    </Panel>
  );
}
