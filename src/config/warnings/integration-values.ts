import type { Scalar } from '../../base/schema/scalar.ts';
import type { UnlocatedWarning } from '../problem-locator.ts';
import type { ScalarAt } from '../scalars.ts';
import { TEMPLATE_ACTION } from './variables.ts';

/** Alertmanager's keys that take any YAML and send it as JSON. Elsewhere, the key's type decides how a scalar is read. */
const JSON_KEY = /^(?:webhook_configs\.payload|pagerduty_configs\.details|jira_configs\.fields)$/;
/** The keys of request URLs. Pushover's `url` is a link in the message. */
const URL_KEY = /^(?!pushover_)\w+\.(?:api_|webhook_)?url$/;

/** Warns about a value of an integration that is not sent as written. The messages quote none, as it may be a secret. */
export function integrationValueWarnings({ scalar, path }: ScalarAt): readonly UnlocatedWarning[] {
  const [section, , list, , name] = path;
  if (section !== 'receivers' && section !== 'contact_methods') return [];
  const key = `${list}.${name}`;
  if (JSON_KEY.test(key) && changesInJson(scalar)) {
    const type = typeof scalar.value === 'boolean' ? 'boolean' : 'number';
    const message = `YAML reads this value as a ${type}, so it is not sent as written; put it in quotes, or write the ${type} as in JSON`;
    return [{ code: 'json_value_changed', message, path }];
  }
  if (URL_KEY.test(key) && scalar.text.replace(TEMPLATE_ACTION, '').includes('#')) {
    const message =
      '"#" and the rest of the URL are not sent; write it as %23, or remove the fragment';
    return [{ code: 'url_fragment', message, path }];
  }
  return [];
}

/** For example `+1555` (1555), `0123` (83) or `NO` (false). */
function changesInJson({ text, value }: Scalar): boolean {
  return typeof value !== 'string' && value !== null && String(value) !== text.toLowerCase();
}
