import { Link, type LinkProps } from 'react-router';
import { useKeepAt } from '../../../lib/time/useKeepAt.ts';

/** Keeps the selected time, unless the link leads to another site. */
export function ManualLink({ to, ...props }: LinkProps & { to: string }) {
  const keepAt = useKeepAt();
  return <Link to={URL.canParse(to) ? to : keepAt(to)} {...props} />;
}
