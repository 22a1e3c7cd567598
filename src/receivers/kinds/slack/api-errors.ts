import type { SendFailure } from '../../../notify/notifier.ts';
import { failureOfReply, type ReplyErrors } from '../../http/reply-errors.ts';

/** Source: Slack's documentation of `chat.postMessage`, `chat.update` and `usergroups.users.update`. */
const ERRORS: ReplyErrors<string> = {
  limited: ['ratelimited', 'rate_limited'],
  busy: [
    'internal_error',
    'fatal_error',
    'service_unavailable',
    'request_timeout',
    'team_added_to_org',
  ],
  content: [
    'no_text',
    'msg_too_long',
    'msg_blocks_too_long',
    'invalid_arguments',
    'invalid_attachments',
    'invalid_blocks',
    'invalid_blocks_format',
    'too_many_attachments',
    'attachment_payload_limit_exceeded',
    // The channel allows no images.
    'posting_to_channel_denied',
    'slack_connect_canvas_sharing_blocked',
    'slack_connect_file_link_sharing_blocked',
    'slack_connect_lists_sharing_blocked',
    'no_users_provided',
    'invalid_users',
    'failed_for_some_users',
  ],
  permanent: [
    'not_authed',
    'invalid_auth',
    'not_allowed_token_type',
    'token_expired',
    'token_revoked',
    'account_inactive',
    'missing_scope',
    'no_permission',
    'permission_denied',
    'access_denied',
    'ekm_access_denied',
    'plan_upgrade_required',
    'message_limit_exceeded',
    'team_not_found',
    'channel_not_found',
    'not_in_channel',
    'is_archived',
    'messages_tab_disabled',
    'restricted_action',
    'restricted_action_read_only_channel',
    'restricted_action_thread_only_channel',
  ],
};

/** `error` is that of a Web API response with `"ok": false`, whose status is 200. */
export function slackFailure(error: string, message: string): SendFailure {
  return failureOfReply(ERRORS, error, message);
}
