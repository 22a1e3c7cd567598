import { changePreferences } from '../base/preferences.ts';
import { useT } from '../i18n/i18n.tsx';
import { type AcknowledgeVariables, useAcknowledge } from '../queries/acknowledgements.ts';
import { showToast } from '../shell/toasts.tsx';
import {
  type AcknowledgeTarget,
  replaceAcknowledgeTarget,
  type TargetGroup,
} from './acknowledge-target.ts';

interface Fields {
  readonly by: string;
  readonly comment: string;
  readonly forMs: number;
  readonly includeNew: boolean;
}

/**
 * Acknowledges each group separately, so that it can be taken over or withdrawn alone. The dialog
 * stays open with the groups that failed. With `keepName`, the name becomes the default.
 */
export function useSend(
  target: AcknowledgeTarget,
  keepName: boolean,
): { readonly send: (fields: Fields) => Promise<void>; readonly isPending: boolean } {
  const t = useT();
  const { mutateAsync, isPending } = useAcknowledge();
  const send = async (fields: Fields): Promise<void> => {
    const { groups, onSent } = target;
    if (groups === undefined || isPending) return;
    if (keepName) changePreferences({ creator: fields.by });
    const requests = groups.map((group) => requestOf(group, fields));
    const results = await mutateAsync(requests);
    const failed = groups.flatMap((group, index) => {
      const error = results[index];
      return error instanceof Error ? [{ ...group, error }] : [];
    });
    const created = results.flatMap((result, index) =>
      result instanceof Error ? [] : [{ ...result, request: requests[index] }],
    );
    // A replica of an earlier release ignores the option.
    if (created.some((each) => each.request?.includeNew === true && each.included === undefined))
      showToast('bad', t('acknowledge.notIncluded'));
    else if (created.length > 0) {
      const n = created.reduce((sum, { firing }) => sum + firing, 0);
      showToast('good', t('acknowledge.done', { n }));
    }
    onSent?.(failed.map(({ id }) => id));
    const next = failed.length === 0 ? undefined : { ...target, groups: failed };
    const isOpen = replaceAcknowledgeTarget(target, next);
    if (!isOpen && failed.length > 0)
      showToast('bad', t('acknowledge.failed', { n: failed.length }));
  };
  return { send, isPending };
}

function requestOf({ alerts }: TargetGroup, fields: Fields): AcknowledgeVariables {
  return {
    ...fields,
    // The server rejects the option for alerts without an incident.
    includeNew: fields.includeNew && alerts.some(({ inIncident }) => inIncident),
    alerts: alerts.map(({ fingerprint }) => fingerprint),
    startedBy: alerts
      .map(({ startsAt }) => startsAt)
      .sort()
      .at(-1),
  };
}
