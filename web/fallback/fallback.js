// Inlined into index.html. It runs before the app, also in unsupported browsers, so it must stay ES5.
(function () {
  var CHECK_INTERVAL_S = 10;
  var TIMEOUT_MS = 5000;
  var page = document.documentElement;

  var isSupported =
    window.Map &&
    'groupBy' in Map &&
    'toSorted' in Array.prototype &&
    'any' in AbortSignal &&
    'popover' in HTMLElement.prototype &&
    CSS.supports('color', 'light-dark(#fff, #000)');
  if (/\/wall(\/[^/]+)?$/.test(location.pathname)) page.setAttribute('data-wall', '');
  if (!isSupported) page.className = 'stuck too-old';

  function hasStarted() {
    return page.hasAttribute('data-started');
  }

  function setStale(isStale) {
    var otherClasses = page.className.replace(' unanswered', '');
    page.className = otherClasses + (isStale && !hasStarted() ? ' unanswered' : '');
  }

  // Shows a warning if the proxy is down. If the app cannot start, reloads the page.
  function checkProxy() {
    var request = new XMLHttpRequest();
    request.onload = function () {
      // Reload only after a 200: the error page of a reverse proxy would never refresh itself.
      setStale(request.status !== 200);
      if (request.status === 200 && page.className.indexOf('stuck') >= 0) location.reload();
    };
    request.onerror = request.ontimeout = function () {
      setStale(true);
    };
    request.open('GET', (page.getAttribute('data-root') || '') + '/healthz');
    request.timeout = TIMEOUT_MS;
    request.send();
  }

  var seconds = 0;
  var timer = setInterval(function () {
    // Once the app has started, it reports stale data itself.
    if (hasStarted()) {
      clearInterval(timer);
      setStale(false);
      return;
    }
    seconds += 1;
    var root = document.getElementById('root');
    var hasContent = root && root.firstChild;
    var hasFailedToLoad = isSupported && page.className.indexOf('stuck') >= 0;
    if (seconds % CHECK_INTERVAL_S === 0 && (hasContent || hasFailedToLoad)) checkProxy();
  }, 1000);
})();
