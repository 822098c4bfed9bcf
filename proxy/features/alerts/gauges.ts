/** The Prometheus metrics of alert channels. */

import { visibleChannels } from '#core/auth/channel-access.ts';
import type { AlertChannel } from '#core/config/config.ts';
import type { FeatureGauge } from '#core/http/feature.ts';
import type { ChannelState } from '#core/wire/alerts.ts';
import type { Alerting } from './alerting.ts';
import { isChannelFailing } from './rules/channel-state.ts';

export function channelGauges(alerting: Alerting, channels: readonly AlertChannel[]): FeatureGauge[] {
  const gauge = (
    name: string,
    help: string,
    of: (state: ChannelState) => number | undefined,
  ): FeatureGauge => ({
    name,
    help,
    labels: ['channel'],
    collect({ clusters }) {
      // Scrapers use viewer tokens, and the metrics contain neither destinations nor errors.
      const names = visibleChannels(channels, { role: 'operator', clusters }).map((each) => each.name);
      return alerting.state().channels.flatMap((state) => {
        const value = of(state);
        return value === undefined || !names.includes(state.name)
          ? []
          : { labels: { channel: state.name }, value };
      });
    },
  });
  return [
    gauge(
      'rollcall_alert_channel_failing',
      '1 if the last attempt to send to the alert channel, or to one of its recipients, failed, otherwise 0.',
      (state) => Number(isChannelFailing(state)),
    ),
    gauge(
      'rollcall_alert_channel_queued_messages',
      'Number of messages that wait for delivery to the alert channel.',
      ({ waiting }) => waiting,
    ),
  ];
}
