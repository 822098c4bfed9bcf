import { createHmac } from 'node:crypto';
import type { Format } from './format.ts';

export const webhook: Format = ({ url, secret }, message, http) => {
  const body = JSON.stringify(message);
  if (secret === null) return http({ url, body });
  const signature = createHmac('sha256', secret).update(body).digest('hex');
  return http({ url, body, headers: { 'x-rollcall-signature': `sha256=${signature}` } });
};
