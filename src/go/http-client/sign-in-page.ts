/** A redirect that dropped the content of a request. */
export interface Diversion {
  readonly from: string;
  readonly to: string;
}

const SIGN_IN_SEGMENT =
  /^(?:\w+-)?(?:log[-_]?[io]n|sign[-_]?in|sso|saml2?|oauth2?|auth(?:orize)?)(?:\.\w+)?$/i;
/** Source: the authorization requests of OAuth 2.0, and SAML's redirect binding. */
const SIGN_IN_PARAMETERS = ['redirect_uri', 'SAMLRequest'];

/**
 * Whether a request was sent to sign in instead of being handled. `body` is that of the last response of the redirect chain.
 *
 * Only the URL of the diversion is evidence. A server that has handled the request may redirect to its result, which can have
 * a sign-in form, or require a sign-in in turn. A failure would send the request again at every flush.
 */
export function isSignInPage({ from, to }: Diversion, body: string): boolean {
  // The content type proves nothing: Slack sends its `ok` as `text/html`.
  return body.trimStart().startsWith('<') && isSignInUrl(new URL(from), new URL(to));
}

function isSignInUrl(from: URL, to: URL): boolean {
  const ownSegments = from.pathname.split('/');
  const addedSegments = to.pathname.split('/').filter((each) => !ownSegments.includes(each));
  return (
    addedSegments.some((segment) => SIGN_IN_SEGMENT.test(segment)) ||
    SIGN_IN_PARAMETERS.some((name) => to.searchParams.has(name)) ||
    to.searchParams.values().some((value) => isReturnAddress(value, from))
  );
}

/** As in `?next=/hook` or `?rd=https://example.com/hook`. */
function isReturnAddress(value: string, from: URL): boolean {
  const isAddress = /^(?:\/.|https?:\/\/)/.test(value);
  return isAddress && URL.parse(value, from.href)?.pathname === from.pathname;
}
