import type { ReactNode } from 'react';
import { CommandLine } from '../../components/CommandLine.tsx';

export function StartAgain({ title, children }: { title: string; children: ReactNode }) {
  return (
    <>
      <h3 className="font-semibold">{title}</h3>
      <p className="text-soft">{children}</p>
      <CommandLine what="Restart its service, or stop it (Ctrl-C) and run:" command="npx rollcall start" />
    </>
  );
}
