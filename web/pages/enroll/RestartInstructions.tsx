import type { ReactNode } from 'react';
import { CommandLine } from '../../components/CommandLine.tsx';

export function RestartInstructions({ title, children }: { title: string; children: ReactNode }) {
  return (
    <>
      <h3 className="font-semibold">{title}</h3>
      <p className="text-soft">{children}</p>
      <CommandLine
        description="Restart its service, or stop it (Ctrl-C) and run:"
        command="npx rollcall start"
      />
    </>
  );
}
