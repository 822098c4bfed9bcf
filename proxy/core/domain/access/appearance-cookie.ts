/**
 * The cookie mirrors local storage. Browsers keep that apart by port but share cookies, so the name has the
 * port. `port` is empty for a default port, as in a URL.
 */
export const appearanceCookieName = (port: string): string => `rollcall-appearance_${port || 'default'}`;
