import type { ReactNode } from 'react';
import { useInstallation } from '#web/core/api/installation.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';

export function RestartInstructions({ title, children }: { title: string; children: ReactNode }) {
  const { supervisor, command } = useInstallation();
  return (
    <>
      <h3 className="font-semibold">{title}</h3>
      <p className="text-soft">{children}</p>
      {supervisor === 'systemd' && (
        <CommandLine description="Restart the service:" command="sudo systemctl restart rollcall" />
      )}
      {supervisor === 'container' && <p className="text-sm text-faint">Restart the container.</p>}
      {supervisor === null && (
        <CommandLine description="Stop it (Ctrl-C) and run:" command={`${command} start`} />
      )}
    </>
  );
}
