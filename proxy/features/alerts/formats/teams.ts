/** Posts an Adaptive Card to a Workflows webhook of Microsoft Teams. */

import * as z from 'zod/mini';
import { truncate } from '#core/domain/text/truncate.ts';
import { type DeliveryError, retryable } from '../delivery/errors.ts';
import type { HttpResponse } from '../delivery/http.ts';
import type { Format } from './format.ts';
import { LINK_LABEL, MAX_TITLE_LENGTH } from './text.ts';
import { type MessageTone, toneOf } from './tone.ts';

/** Teams accepts 28 KB per message. At up to 6 bytes per character in JSON, this leaves room for the card. */
const MAX_LENGTH = 4000;

/** Adaptive Cards accept only named colors. */
const COLORS: Record<MessageTone, string> = {
  critical: 'Attention',
  warning: 'Warning',
  resolved: 'Good',
  neutral: 'Default',
};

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

export const teams: Format = ({ url }, message, http) => {
  const { title, text, link, sections } = message;
  // Clients differ in whether they keep a line break within a paragraph.
  const paragraphs = sections === undefined ? [text] : text.split(/\n+/);
  const color = COLORS[toneOf(message)];
  const content = {
    type: 'AdaptiveCard',
    version: '1.2',
    msteams: { width: 'Full' },
    body: [
      paragraph(truncate(title, MAX_TITLE_LENGTH), { weight: 'Bolder', size: 'Medium', color }),
      ...paragraphs.map((each) => paragraph(truncate(each, MAX_LENGTH))),
    ],
    ...(link !== null && { actions: [{ type: 'Action.OpenUrl', title: LINK_LABEL, url: link }] }),
  };
  const attachment = { contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content };
  return http({ url, body: JSON.stringify({ type: 'message', attachments: [attachment] }), explain });
};
