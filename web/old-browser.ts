/** Must be imported first. The check for unsupported browsers is in web/fallback/fallback.js. */

// Remove the "not started" notice, because the scripts are running now, even if the data is still loading.
document.getElementById('not-started')?.remove();

// WebKitGTK reports a POSIX locale such as "C" as the language, and uPlot passes it to Intl, which throws.
try {
  Intl.getCanonicalLocales(navigator.language);
} catch {
  Object.defineProperty(navigator, 'language', { value: 'en-US' });
}

// Polyfill for Safari 17 and Chrome 125 or earlier.
URL.parse ??= (url, base) => (URL.canParse(url, base) ? new URL(url, base) : null);
