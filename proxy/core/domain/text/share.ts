/** Formats a fraction from 0 to 1 as a percentage. Rounds down, so that only exactly 1 is shown as `100%`. */
export function formatShare(part: number | null): string {
  if (part === null) return '–';
  if (part === 0 || part === 1) return `${part * 100}%`;
  const hundredths = Math.floor(part * 10_000 + 1e-6);
  return hundredths === 0 ? 'under 0.01%' : `${Math.min(99.99, hundredths / 100).toFixed(2)}%`;
}
