import { expect, it } from '@jest/globals';
import { configOf } from '../../testing/configs.ts';
import { aNotification } from '../../testing/notifications.ts';
import { realTemplating } from '../../testing/templating.ts';
import { discordPayload } from './payload.ts';
import { discordSchema } from './schema.ts';

const RED = 0x992d22;

function colorOf(color: string | undefined, templateFile?: string): number | undefined {
  const config = configOf(discordSchema, { webhook_url_file: '/url', color });
  const notification = aNotification();
  const body = realTemplating(templateFile).render(notification, (texts) =>
    discordPayload(config, notification, texts),
  );
  return (JSON.parse(body) as { embeds: { color: number }[] }).embeds[0]?.color;
}

it.each([
  [undefined, RED],
  [' Blue\n', 0x3498db],
  ['#00ff7F', 0x00ff7f],
  ['#000000', 0],
  ['{{ if eq .Status "firing" }}yellow{{ end }}', 0xf1c40f],
  ['', RED],
  ['#0f0', RED],
  ['teal', RED],
  ['{{ .Missing }}', RED],
])('sends the color %j of a firing group as %d', (color, expected) => {
  expect(colorOf(color)).toBe(expected);
});

it('uses a redefined discord.default.color', () => {
  expect(colorOf(undefined, '{{ define "discord.default.color" }}grey{{ end }}')).toBe(0x95a5a6);
});
