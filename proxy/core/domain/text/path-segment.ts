/** Decodes a URL path segment. Returns it unchanged if the encoding is invalid. */
export function decodePathSegment(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
