/** A toast. With `late`, it appears after a short delay, so that fast loads do not flash it. */
export const Toast = ({ text, late = false }: { text: string; late?: boolean }) => (
  <p
    role={late ? 'status' : 'alert'}
    className={`fixed inset-x-4 z-30 mx-auto w-fit rounded-md border border-edge bg-surface px-4 py-2 max-md:bottom-20 md:top-24 ${late ? 'late' : ''}`}
  >
    {text}
  </p>
);

export const Loading = () => <Toast text="Loading…" late />;
