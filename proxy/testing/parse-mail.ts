/** Parses the alert emails that a test's SMTP server has received. */

type MailPart = { headers: ReadonlyMap<string, string>; body: string };

export type ReceivedMail = { headers: MailPart['headers']; subject: string; text: string; html: string };

/** Throws unless the message has a plain and an HTML part. */
export function parseMail(raw: string): ReceivedMail {
  const { headers, body } = parsePart(raw);
  const [, boundary] = /boundary="([^"]+)"/.exec(headers.get('content-type') ?? '') ?? [];
  const parts = body.split(`--${boundary}\r\n`).map((part) => parsePart(part.replace(`--${boundary}--`, '')));
  const contentOf = (type: string): string => {
    const found = parts.find((part) => part.headers.get('content-type')?.startsWith(type));
    if (found === undefined) throw new Error(`the mail has no ${type} part`);
    return decode(found).replaceAll('\r\n', '\n').trim();
  };
  const subject = headers.get('subject') ?? '';
  return { headers, subject, text: contentOf('text/plain'), html: contentOf('text/html') };
}

function parsePart(raw: string): MailPart {
  const [head = '', ...body] = raw.split('\r\n\r\n');
  const lines = head.replaceAll(/\r\n\s+/g, ' ').split('\r\n');
  const headers = new Map(
    lines.map((line) => [line.slice(0, line.indexOf(':')).toLowerCase(), line.slice(line.indexOf(':') + 2)]),
  );
  return { headers, body: body.join('\r\n\r\n') };
}

function decode({ headers, body }: MailPart): string {
  const encoding = headers.get('content-transfer-encoding');
  if (encoding === 'base64') return Buffer.from(body, 'base64').toString();
  if (encoding !== 'quoted-printable') return body;
  return body
    .replaceAll('=\r\n', '')
    .replaceAll(/(?:=[\dA-F]{2})+/g, (bytes) => Buffer.from(bytes.replaceAll('=', ''), 'hex').toString());
}
