import { useParams } from 'react-router';
import { isOutOfService } from '~domain/maintenance/maintenance.ts';
import { conclusionOf } from '~domain/members/conclusion.ts';
import { describeRole, readingsOf } from '~domain/members/readings.ts';
import type { Member } from '~wire/snapshot.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import type { MemberSelection } from '#web/features/resilience/useSelectedMembers.ts';
import { Button } from '#web/ui/Button.tsx';
import { Checkbox } from '#web/ui/Field.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type MemberPickerProps = { members: readonly Member[]; selection: MemberSelection; disabled: boolean };

export function MemberPicker({ members, selection, disabled }: MemberPickerProps) {
  const { cluster = '' } = useParams();
  const { view, nowMs } = useDashboard(cluster);
  const { selected, ignored, select, toggle } = selection;
  const all = members
    .map(({ server_name }) => server_name)
    .filter((name) => !isOutOfService(name, view.snapshot));
  const hasAll = selected.length > 0 && all.every((name) => selected.includes(name));
  return (
    <Panel
      title="Members"
      count={`${selected.length} of ${members.length}`}
      tools={
        <Button look="tool" disabled={disabled} onClick={() => select(hasAll ? [] : all)} className="ml-auto">
          {hasAll ? 'Clear' : 'Select all'}
        </Button>
      }
    >
      <ul className="divide-y divide-line">
        {members.map((member) => {
          const name = member.server_name;
          const { shape, word } = conclusionOf(member, view.snapshot, nowMs);
          const { role } = readingsOf(member, view.snapshot, nowMs);
          return (
            <li key={name}>
              <Checkbox
                checked={selected.includes(name)}
                disabled={disabled}
                onChange={() => toggle(name)}
                className="px-5 py-2 hover:bg-hover"
              >
                <UntrustedText text={name} className="min-w-0 font-medium wrap-anywhere" />{' '}
                {role.value === 'leader' && (
                  <span className="shrink-0 text-sm text-faint">{describeRole(role)} </span>
                )}
                <span className="ml-auto flex shrink-0 items-center gap-1.5 text-sm text-soft">
                  <StatusShape shape={shape} className="size-3" />
                  <UntrustedText text={word} />
                </span>
              </Checkbox>
            </li>
          );
        })}
      </ul>
      {ignored.length > 0 && (
        <p className="border-t border-line px-5 py-2 text-sm text-soft">
          Not in the cluster: <UntrustedText text={ignored.join(', ')} />
        </p>
      )}
    </Panel>
  );
}
