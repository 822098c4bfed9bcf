import { DocLink } from '#web/ui/DocLink.tsx';

/** Explains why CPU and memory usage is missing. If the certificate is the cause, it links to the fix. */
export const MissingUsage = ({ reason, isDenied }: { reason: string; isDenied: boolean }) => (
  <>
    {reason} {isDenied && <DocLink page="enrollment#which-token">How to grant access</DocLink>}
  </>
);
