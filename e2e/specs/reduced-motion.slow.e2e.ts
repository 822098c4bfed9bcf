import { expect, test } from '../fixtures.ts';
import { wallOf } from '../fixtures/wall.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Records the name of every animation and transition that starts. */
const RECORDER = `{
  window.moved = [];
  document.addEventListener('animationstart', ({ animationName }) => window.moved.push(animationName), true);
  document.addEventListener('transitionrun', ({ propertyName }) => window.moved.push(propertyName), true);
}`;

const PATHS = ['/wall', '/clusters/prod', '/clusters/prod/members/node-3', '/clusters/prod/timeline'];

test('no page animates with reduced motion', async ({ context, sim }) => {
  await context.addInitScript(RECORDER);
  for (const address of PATHS) await (await context.newPage()).goto(address);
  const expectTitles = (level: RegExp) =>
    Promise.all(context.pages().map((page) => expect(page).toHaveTitle(level)));
  await expectTitles(/OK/);
  await sim.control.kill('node-3');
  await expectTitles(/Degraded/);
  await sim.control.start('node-3');
  await expectTitles(/OK/);
  for (const page of context.pages()) {
    const isWall = page.url().endsWith('/wall');
    await page.mouse.move(300, 300);
    const started = await page.evaluate<string[]>('[...new Set(window.moved)]');
    // Two animations are allowed: `show-at-last` only reveals the fallback content, and `wall-drain` shows
    // the data age.
    const moved = started.filter((name) => name !== 'show-at-last' && !(isWall && name === 'wall-drain'));
    expect(moved, page.url()).toEqual([]);
    if (isWall)
      await expect(wallOf(page).drain).toHaveCSS('animation-timing-function', 'steps(6, jump-none)');
  }
});

test('rows animate only without reduced motion', async ({ board, page, sim }) => {
  await board.open();
  await sim.control.evacuate('node-3');
  await expect(board.statusCell('node-3')).toContainText('Evacuated');
  await expect(board.row('node-3')).toHaveCSS('animation-name', 'none');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await sim.control.restore('node-3');
  await expect(board.statusCell('node-3')).toContainText('Online');
  await expect(board.row('node-3')).not.toHaveCSS('animation-name', 'none');
});
