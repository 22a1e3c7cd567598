// The part of openid-client that sign-in uses. Bundled separately and loaded at the first sign-in.
export {
  // oxlint-disable-next-line typescript/no-deprecated -- marked only to stand out
  allowInsecureRequests,
  authorizationCodeGrant,
  buildAuthorizationUrl,
  clockTolerance,
  customFetch,
  discovery,
  fetchUserInfo,
} from 'openid-client';
