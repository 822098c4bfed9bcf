import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Action, ActionPreview, ActionStarted } from '~wire/action.ts';
import { ProxyFailure } from '#web/core/api/client.ts';
import { previewQuery, startAction } from '#web/core/api/cluster-actions.ts';
import { newId } from '#web/lib/new-id.ts';
import {
  type Confirmation,
  isConfirmed,
  newConfirmation,
  requireReview,
  trackPreview,
} from './confirmation.ts';

type ActionFormOptions = {
  cluster: string;
  /** Null while the form is incomplete or the action is unavailable. */
  action: Action | null;
  debounce: boolean;
  /** For edits: the ETag of the settings in the form. */
  etag: string | null;
  onStarted(run: ActionStarted): void;
};

export type ActionFormState = {
  preview: ActionPreview | undefined;
  previewError: Error | null;
  /** True if the displayed preview is being replaced or could not be refreshed. */
  isOutdated: boolean;
  confirmation: Confirmation;
  setConfirmation(confirmation: Confirmation): void;
  startError: Error | null;
  /** The start request got no response, so the action may be running. */
  isResponseLost: boolean;
  hasEditConflict: boolean;
  isStarting: boolean;
  canStart: boolean;
  start(): void;
};

/** Error codes that mean that the cluster has changed since the preview was loaded. */
const OUTDATED_PREVIEW_CODES = new Set(['preview-changed', 'would-crash-daemon', 'busy']);

const codeOf = (error: Error | null): string => (error instanceof ProxyFailure ? (error.code ?? '') : '');

/** Previews, confirms and starts an action. All attempts share one request ID, so the action starts at most once. */
export function useActionForm({
  cluster,
  action,
  debounce,
  etag,
  onStarted,
}: ActionFormOptions): ActionFormState {
  const [id] = useState(newId);
  const mutation = useMutation(startAction(cluster));
  const isResponseLost =
    mutation.error instanceof ProxyFailure && !['refused', 'login'].includes(mutation.error.kind);
  const query = useQuery({
    ...previewQuery(cluster, action, debounce),
    placeholderData: keepPreviousData,
    enabled: !mutation.isPending && !mutation.isSuccess && !isResponseLost,
  });
  const [isRefetching, setRefetching] = useState(false);
  const preview = action === null ? undefined : query.data;
  const isOutdated = query.isPlaceholderData || query.isError || isRefetching;

  const actionKey = JSON.stringify(action);
  const [stored, setConfirmation] = useState(() => newConfirmation(actionKey));
  // Compute the confirmation during render, so that the submit button is disabled as soon as a preview with
  // new risks appears.
  const confirmation = trackPreview(
    stored,
    actionKey,
    query.isPlaceholderData ? null : (preview?.risks ?? null),
  );
  if (confirmation !== stored) setConfirmation(confirmation);

  const code = codeOf(mutation.error);
  const hasEditConflict = code === 'edit-conflict' && (mutation.variables?.etag ?? null) === etag;
  const canStart =
    preview !== undefined &&
    preview.refusal === null &&
    !isOutdated &&
    !hasEditConflict &&
    !mutation.isPending &&
    isConfirmed(confirmation, preview);

  const refetchPreview = async (rejectionCode: string): Promise<void> => {
    setRefetching(true);
    if (rejectionCode === 'preview-changed') setConfirmation(requireReview);
    const { data } = await query.refetch();
    setRefetching(false);
    // If the new preview explains why the action is blocked, clear the start error. The explanation
    // disappears once the cause is resolved, but the error would stay.
    if (typeof data?.refusal === 'string') mutation.reset();
  };

  const start = (): void => {
    if (action === null || !canStart) return;
    mutation.mutate(
      { id, action, acceptedRisks: preview.risks, ...(etag !== null && { etag }) },
      {
        onSuccess: onStarted,
        onError: (error) => {
          if (OUTDATED_PREVIEW_CODES.has(codeOf(error))) void refetchPreview(codeOf(error));
        },
      },
    );
  };

  return {
    preview,
    previewError: query.error,
    isOutdated,
    confirmation,
    setConfirmation,
    // A changed preview and an edit conflict have their own notices, so they are not shown as errors.
    startError: code === 'preview-changed' || code === 'edit-conflict' ? null : mutation.error,
    isResponseLost,
    hasEditConflict,
    isStarting: mutation.isPending,
    canStart,
    start,
  };
}
