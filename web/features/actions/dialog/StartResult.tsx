import type { ActionStarted } from '~wire/action.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { CopyButton } from '#web/ui/CopyButton.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Notice } from './Notice.tsx';

/** Replaces the form when the action failed immediately or created a join token. */
export function StartResult({ cluster, run }: { cluster: string; run: ActionStarted }) {
  const { product } = useDashboard(cluster).view.snapshot.cluster;
  const { joinToken, message, state } = run;
  return (
    <div data-modal="tall" className="flex min-h-0 flex-col gap-4 overflow-y-auto px-5 py-4">
      {joinToken === null ? (
        <Notice
          shape="offline"
          title={state === 'failed' ? 'The action failed.' : 'The join token was not received.'}
        >
          {state !== 'failed' && 'Revoke it under Operations and create a new one. '}
          <UntrustedText text={message} full />
        </Notice>
      ) : (
        <>
          <Notice shape="attention" title="Copy the join token now.">
            It is shown only once.
          </Notice>
          <output tabIndex={0} className="max-h-32 shrink-0 overflow-y-auto font-mono text-sm break-all">
            {joinToken}
          </output>
          <p>
            <CopyButton text={joinToken} label="Copy the token" caption="Copy the token" />
          </p>
          <CommandLine
            description="Run this on the new machine and paste the token when prompted. Joining erases its existing instances"
            command={product === 'incus' ? 'sudo incus admin init' : 'sudo lxd init'}
          />
        </>
      )}
    </div>
  );
}
