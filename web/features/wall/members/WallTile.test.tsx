import { expect, it } from 'vitest';
import { renderHtml } from '#web/testing/render-component.tsx';
import { FORMS, type TileForm, detailedForms, tileGrid } from './wall-grid.ts';
import type { WallMember } from './wall-members.ts';
import { WallTile } from './WallTile.tsx';

function render(name: string, forms: readonly TileForm[]): string {
  const member: WallMember = {
    name,
    icon: { shape: 'online', past: false },
    status: ['Online'],
    isCalm: true,
    running: [],
    usage: [],
    load: null,
    overload: null,
  };
  const form = tileGrid(1, 16, { width: 30, height: 15 }, forms);
  return renderHtml(<WallTile member={member} shortName={name} form={form} style={{}} />);
}

it('wraps only a name that does not fit on one line', () => {
  const wrapped = FORMS.withoutNumbers.filter(({ isWrapped }) => isWrapped);
  expect(render('nas', wrapped)).toContain('>nas<');
  expect(render('warehouse-stuttgart-server-001', wrapped)).not.toContain('>warehouse-stuttgart-server-001<');
});

it('reserves no rows for instances if it has no names', () => {
  expect(render('nas', detailedForms(0, true))).toContain('grid-template-rows:none');
});
