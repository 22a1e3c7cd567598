import { template, withFile } from '../../../base/schema/key-docs.ts';
import { integrationDocs } from '../../integration.docs.ts';
import { DEFAULT_COLOR, discordSchema } from './schema.ts';

export const docs = integrationDocs(discordSchema, 'Posts to a Discord channel.', {
  ...withFile('webhook_url', 'Webhook URL. Required, inline or as a file.'),
  content: template('Text above the embed. Mentions work here.'),
  title: template('Title of the embed.'),
  message: template('Body of the embed.'),
  color: {
    ...template(
      'Color of the embed: `red`, `green`, `grey`, `yellow`, `orange`, `blue`, `purple` or `#RRGGBB`. Any other result means the default. Not in Alertmanager 0.35.',
    ),
    default: DEFAULT_COLOR,
  },
  username: "Overrides the webhook's display name.",
  avatar_url: "Overrides the webhook's avatar.",
});
