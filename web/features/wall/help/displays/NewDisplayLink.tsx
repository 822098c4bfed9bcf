import type { CreateDisplayResponse } from '~wire/display.ts';
import { withBasePath } from '#web/core/url/base-path.ts';
import { withDisplayToken } from '#web/core/url/display-link.ts';
import { type WallChoice, wallPath } from '#web/features/wall/url/wall-link.ts';
import { Button } from '#web/ui/Button.tsx';
import { CopyButton } from '#web/ui/CopyButton.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { QrCode } from '../QrCode.tsx';

type NewDisplayLinkProps = { created: CreateDisplayResponse; choice: WallChoice; onDone(): void };

/**
 * Shows a new display link, whose token is available only once. The link's settings update with the form, but
 * the clusters that it can access are fixed at creation.
 */
export function NewDisplayLink({ created: { display, token }, choice, onDone }: NewDisplayLinkProps) {
  const { name, clusters } = display;
  const cluster = clusters === 'all' || clusters.length > 1 ? choice.cluster : (clusters[0] ?? null);
  const link = withDisplayToken(location.origin + withBasePath(wallPath({ ...choice, cluster })), token);
  return (
    <div
      role="group"
      aria-label="New display link"
      className="flex flex-wrap items-start gap-6 rounded-md border border-edge bg-surface px-5 py-4"
    >
      <QrCode text={link} label={`QR code for ${name}`} />
      <div className="flex min-w-0 flex-1 basis-72 flex-col items-start gap-3">
        <h3 className="text-base font-semibold">
          Link for <UntrustedText text={name} />
        </h3>
        <p role="alert" className="max-w-[44rem]">
          <strong className="font-semibold text-attention">Shown only once.</strong> Anyone with this link can
          view the wall, so use it only on the wall screen. Opening it in this browser would log you out,
          until you open /login.
        </p>
        <output className="font-mono break-all">
          <bdi>{link}</bdi>
        </output>
        <div className="flex flex-wrap items-center gap-3">
          <CopyButton text={link} label="Copy display link" caption="Copy" />
          <Button look="small" onClick={onDone}>
            Hide link
          </Button>
        </div>
      </div>
    </div>
  );
}
