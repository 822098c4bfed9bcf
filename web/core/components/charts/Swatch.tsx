/** Tailwind only emits the tokens whose full names appear in the source. */
const INSTANCE_COLORS = [
  '--color-instance-1',
  '--color-instance-2',
  '--color-instance-3',
  '--color-instance-4',
  '--color-instance-5',
  '--color-instance-6',
];
export const OTHERS_COLOR = '--color-instance-others';
export const REST_COLOR = '--color-instance-rest';

export const instanceColor = (index: number): string => INSTANCE_COLORS[index] ?? OTHERS_COLOR;

/** The color of an area in a legend. `color` is a token. */
export const Swatch = ({ color }: { color: string }) => (
  <span
    aria-hidden="true"
    className="inline-block size-2.5 shrink-0 rounded-[2px] forced-color-adjust-none [print-color-adjust:exact]"
    style={{ backgroundColor: `var(${color})` }}
  />
);
