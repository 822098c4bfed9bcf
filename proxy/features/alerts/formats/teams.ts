/** Posts an Adaptive Card to a Workflows webhook of Microsoft Teams. */
import * as z from 'zod/mini';
import { type DeliveryError, retryable } from '../delivery/errors.ts';
import type { HttpResponse } from '../delivery/http.ts';
import type { Format } from './format.ts';
import { MAX_TITLE_LENGTH, truncate } from './text.ts';

/** Teams accepts 28 KB per message. At up to 6 bytes per character in JSON, this leaves room for the card. */
const MAX_LENGTH = 4000;

/** Unlike a TextBlock, a TextRun does not interpret Markdown. Both expand `{{DATE(...)}}`. */
const paragraph = (text: string, style: Record<string, string> = {}): object => ({
  type: 'RichTextBlock',
  inlines: [{ type: 'TextRun', text: text.replaceAll(/\{(?=\{)/g, '{ '), ...style }],
});

const FlowDisabled = z.object({ error: z.object({ code: z.literal('WorkflowTriggerIsNotEnabled') }) });

/** A disabled flow returns status 400, which otherwise means that the message can never be delivered. */
const explain = ({ status, json }: HttpResponse): DeliveryError | null =>
  FlowDisabled.safeParse(json).success
    ? retryable(
        `HTTP status ${status}: the Teams flow is turned off, suspended or deleted; turn it on in the Workflows app, or set url to a new flow`,
      )
    : null;

export const teams: Format = ({ url }, { kind, title, text, link, alert }, http) => {
  const openColor = alert?.level === 'critical' ? 'Attention' : 'Warning';
  const color = alert === null || kind === 'ended' ? 'Default' : openColor;
  const content = {
    type: 'AdaptiveCard',
    version: '1.2',
    msteams: { width: 'Full' },
    body: [
      paragraph(truncate(title, MAX_TITLE_LENGTH), { weight: 'Bolder', size: 'Medium', color }),
      paragraph(truncate(text, MAX_LENGTH)),
    ],
    ...(link !== null && { actions: [{ type: 'Action.OpenUrl', title: 'Open in Rollcall', url: link }] }),
  };
  const attachment = { contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content };
  return http({ url, body: JSON.stringify({ type: 'message', attachments: [attachment] }), explain });
};
