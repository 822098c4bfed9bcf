import { formatCount } from '#web/lib/text/units.ts';
import { type Size, useSize } from '#web/ui/useSize.ts';
import { FittingText } from '../text/FittingText.tsx';
import { useWallDisplay } from '../wall-display.ts';
import {
  FORMS,
  MAX_FONT_UNITS,
  MAX_NAME_EM,
  REST_UNITS,
  type TileForm,
  type TileGrid,
  detailedForms,
  tileGrid,
  tilesInRow,
  withCaption,
} from './wall-grid.ts';
import { type WallMember, membersWithProblems } from './wall-members.ts';
import { longestNameEm, nameShortener } from './wall-names.ts';
import { WallTile } from './WallTile.tsx';

/** Members with problems that are set apart leave room for the others. */
const APART_FONT_UNITS = 1.5;
/** The space between the two groups. */
const GAP_UNITS = 0.3;
/** The room that a long name gives up for a high load, on a tile with one line. */
const LOAD_EM = 4.5;

const LIST_LABELS = { member: 'Members', server: 'Servers' } as const;
type TileNoun = keyof typeof LIST_LABELS;

type MemberTilesProps = {
  members: readonly WallMember[];
  /** The names of all members, including those without a tile. */
  names: readonly string[];
  noun: TileNoun;
  /** The inherited font size, which is the smallest readable one. */
  unitPx: number;
  /** The area that is assumed until it is measured. */
  estimate: Size;
};

/** Fills its area with tiles. If they have no room for a status, those that need one come first. */
export function MemberTiles({ members, names, noun, unitPx, estimate }: MemberTilesProps) {
  const { show } = useWallDisplay();
  const { ref, size } = useSize();
  const { widthPx, heightPx } = size ?? estimate;
  const [width, height] = [widthPx / unitPx, heightPx / unitPx];
  const hasCaptions = members.some(({ caption }) => caption !== undefined);
  const sized = (forms: readonly TileForm[]): readonly TileForm[] =>
    hasCaptions ? forms.map(withCaption) : forms;
  const nameEm = longestNameEm(names);
  const hasNumbers = members.some(({ running, usage }) => running.length + usage.length > 0);
  const forms = hasNumbers && show.includes('numbers') ? FORMS.withNumbers : FORMS.withoutNumbers;
  const grid = tileGrid(
    members.length,
    nameEm,
    { width, height },
    sized([
      ...detailedForms(
        Math.max(
          ...members.map(({ instances = [], lastRunning = [] }) => instances.length + lastRunning.length),
        ),
        members.some(({ trend }) => trend !== undefined),
      ),
      ...forms,
    ]),
  );
  const apart = grid.shows === 'name' || grid.shown < members.length ? membersWithProblems(members) : [];
  const others = members.filter((member) => !apart.includes(member));

  const apartArea = { width, height: others.length === 0 ? height : height - GAP_UNITS - REST_UNITS };
  const apartGrid = tileGrid(apart.length, nameEm, apartArea, sized(FORMS.labeled), APART_FONT_UNITS);
  const apartHeight = Math.min(
    apartArea.height,
    apartGrid.rows * apartGrid.heightEm * apartGrid.fontUnits +
      (apartGrid.shown < apart.length ? REST_UNITS : 0),
  );
  const othersArea = { width, height: height - apartHeight - GAP_UNITS };
  return (
    <div ref={ref} style={{ gap: `${GAP_UNITS}em` }} className="flex min-h-0 min-w-0 flex-[37] flex-col">
      {apart.length > 0 && (
        <Tiles
          label={`${LIST_LABELS[noun]} with problems`}
          noun={noun}
          members={apart}
          grid={apartGrid}
          names={names}
          grow={apartHeight}
        />
      )}
      {others.length > 0 && (
        <Tiles
          label={LIST_LABELS[noun]}
          noun={noun}
          members={others}
          grid={
            apart.length === 0 ? grid : tileGrid(others.length, nameEm, othersArea, sized(FORMS.unlabeled))
          }
          names={names}
          grow={othersArea.height}
        />
      )}
    </div>
  );
}

type TilesProps = {
  label: string;
  noun: TileNoun;
  members: readonly WallMember[];
  grid: TileGrid;
  /** The names of all members, including those without a tile here. */
  names: readonly string[];
  /** The height, relative to that of the other group. */
  grow: number;
};

function Tiles({ label, noun, members, grid, names, grow }: TilesProps) {
  const { shows, columns, rows, widthEm, heightEm, nameRoomEm, shown } = grid;
  const shorten = nameShortener(names, nameRoomEm);
  const shortenBesideLoad =
    shows === 'name' && nameRoomEm > MAX_NAME_EM ? nameShortener(names, nameRoomEm - LOAD_EM) : shorten;
  const gap = shows === 'name' ? '0.15em' : '0.3em';
  // A fraction of a pixel is left over, so that rounding never wraps a tile.
  const shareOf = (count: number): string => `calc((100% - ${count - 1} * ${gap}) / ${count} - 0.1px)`;
  const rest = members.slice(shown);
  const more = `and ${formatCount(rest.length)} more ${noun}${rest.length === 1 ? '' : 's'}`;
  const [word, ...otherWords] = new Set(rest.map(({ status }) => status.at(-1)));
  return (
    <div style={{ flex: `${Math.max(1, grow)} 1 0` }} className="flex min-h-0 flex-col">
      <div style={{ containerType: 'size' }} className="relative flex-1">
        <ul
          aria-label={label}
          data-form={shows}
          hidden={shown === 0}
          style={{
            // Container units also size the text of a server-rendered page correctly.
            fontSize: `min(100cqw / ${columns * widthEm}, 100cqh / ${rows * heightEm}, ${MAX_FONT_UNITS}em)`,
            gap,
          }}
          className="absolute inset-0 flex flex-wrap"
        >
          {members.slice(0, shown).map((member, index) => (
            <WallTile
              key={`${member.caption?.key} ${member.name}`}
              member={member}
              shortName={(member.overload === null ? shorten : shortenBesideLoad)(member.name)}
              form={grid}
              style={{ width: shareOf(tilesInRow(index, grid)), height: shareOf(rows) }}
            />
          ))}
        </ul>
      </div>
      {rest.length > 0 && (
        <p className="wall-small pt-[0.2em] text-soft">
          <FittingText texts={[otherWords.length === 0 ? `${more}: ${word}` : more, more]} />
        </p>
      )}
    </div>
  );
}
