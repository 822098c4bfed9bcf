import { useMutation } from '@tanstack/react-query';
import { useId, useRef } from 'react';
import type { InstanceRef } from '~wire/instance-problem.ts';
import { setWatched } from '#web/core/api/instance-queries.ts';
import { Button } from '#web/ui/Button.tsx';
import { Failure } from '#web/ui/Failure.tsx';
import { GatedButton } from '#web/ui/GatedButton.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { Popover } from '#web/ui/Popover.tsx';
import { useIsOperator } from '../incidents/useIsOperator.ts';

type WatchMenuProps = { cluster: string; instances: readonly (InstanceRef & { watched?: boolean })[] };

const CHOICES = [
  ['Watch', true],
  ['Unwatch', false],
  ['Use default', null],
] as const;

/** Shows whether the instances are watched, and lets operators change that. */
export function WatchMenu({ cluster, instances }: WatchMenuProps) {
  const id = useId();
  const menu = useRef<HTMLDivElement>(null);
  const isOperator = useIsOperator();
  const { mutate, error } = useMutation(setWatched(cluster, instances));
  const count = instances.filter(({ watched }) => watched).length;
  return (
    <>
      <GatedButton
        look="tool"
        popoverTarget={isOperator ? id : undefined}
        disabledReason={isOperator ? null : 'Only operators can watch or unwatch instances.'}
        className="shrink-0 bg-surface pr-1"
      >
        {count === 0 ? 'Not watched' : count === instances.length ? 'Watched' : 'Some watched'}
        <Icon name="chevron" />
      </GatedButton>
      <Popover ref={menu} id={id} label="Watch or unwatch" align="end" className="w-64">
        {CHOICES.map(([label, watched]) => (
          <Button
            key={label}
            look="menu"
            onClick={() => mutate(watched, { onSuccess: () => menu.current?.hidePopover() })}
          >
            {label}
          </Button>
        ))}
        <Failure of={error} className="px-2.5 py-1.5 text-sm" />
      </Popover>
    </>
  );
}
