/** Must be imported first. The check for unsupported browsers is in web/fallback/fallback.js. */

// Remove the "not started" notice, because the scripts are running now, even if the data is still loading.
document.getElementById('not-started')?.remove();

// Polyfill for Safari 17 and Chrome 125 or earlier.
URL.parse ??= (url, base) => (URL.canParse(url, base) ? new URL(url, base) : null);
