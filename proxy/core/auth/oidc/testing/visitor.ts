/** A minimal browser for provider logins. It stores cookies, follows redirects and submits forms. */

export type Visitor = {
  /** Logs in through the development pages of oidc-provider and returns the callback URL. */
  logIn(url: string, name: string): Promise<URL>;
  /** Cancels the login and returns the callback URL. */
  abort(url: string): Promise<URL>;
};

/** `home` is the origin of the callback URL. It is never requested. */
export function createVisitor(home: string): Visitor {
  const cookies = new Map<string, string>();

  const go = async (url: URL, form?: Record<string, string>): Promise<{ url: URL; page: string }> => {
    if (url.origin === home) return { url, page: '' };
    const response = await fetch(url, {
      redirect: 'manual',
      headers: { cookie: [...cookies].map((pair) => pair.join('=')).join('; ') },
      ...(form !== undefined && { method: 'POST', body: new URLSearchParams(form) }),
    });
    for (const set of response.headers.getSetCookie()) {
      const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(set) ?? [];
      if (value === '') cookies.delete(name);
      else cookies.set(name, value);
    }
    const location = response.headers.get('location');
    const page = await response.text();
    return location === null ? { url, page } : go(new URL(location, url));
  };
  const formOn = ({ url, page }: { url: URL; page: string }): URL => {
    const [, action] = /<form[^>]* action="([^"]+)"/.exec(page) ?? [];
    if (action === undefined) throw new Error(`there is no form at ${url.pathname}: ${page.slice(0, 300)}`);
    return new URL(action, url);
  };

  return {
    async logIn(start, name) {
      let at = await go(new URL(start));
      while (at.url.origin !== home) {
        const prompt = at.page.includes('name="login"') ? 'login' : 'consent';
        at = await go(formOn(at), { prompt, ...(prompt === 'login' && { login: name, password: 'any' }) });
      }
      return at.url;
    },
    async abort(start) {
      const at = await go(new URL(start));
      const [, action = ''] = /href="([^"]*abort)"/.exec(at.page) ?? [];
      return (await go(new URL(action, at.url))).url;
    },
  };
}
