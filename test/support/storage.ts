import { eventually } from './eventually.ts';
import { httpRequest } from './http.ts';

/**
 * Waits until every change that the server has accepted is durable, with its audit entry. A response waits for a store
 * for only two seconds, which a busy host can exceed.
 */
export function untilSaved(url: string): Promise<void> {
  const isSaved = async (): Promise<boolean> => {
    const { text } = await httpRequest(`${url}/metrics`);
    const samples = text.match(/^tocsin_storage_writes_failing\{.*/gm);
    return samples?.every((sample) => sample.endsWith(' 0')) === true;
  };
  return eventually(isSaved, 'the end of overdue writes');
}
