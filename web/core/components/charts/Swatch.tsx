export const instanceColor = (index: number): string => `--color-instance-${index + 1}`;
export const OTHERS_COLOR = '--color-instance-others';
export const REST_COLOR = '--color-instance-rest';

/** The color of an area in a legend. `color` is a token. */
export const Swatch = ({ color }: { color: string }) => (
  <span
    aria-hidden="true"
    className="inline-block size-2.5 shrink-0 rounded-[2px] forced-color-adjust-none [print-color-adjust:exact]"
    style={{ backgroundColor: `var(${color})` }}
  />
);
