/** English messages about Acknowledge buttons. */
export const buttonTexts = {
  'buttons.title': 'Acknowledge buttons',
  'buttons.service': 'Service',
  'buttons.connection': 'Connection',
  'buttons.connected': 'Connected',
  'buttons.disconnected': 'Disconnected',
  'buttons.lastError': 'Last error',
  'warnings.buttons_unusable': 'Acknowledge buttons will not work',
};
