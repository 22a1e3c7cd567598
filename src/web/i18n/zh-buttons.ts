import type { buttonTexts as english } from './en-buttons.ts';

/** Simplified Chinese messages about Acknowledge buttons. */
export const buttonTexts: Readonly<Record<keyof typeof english, string>> = {
  'buttons.title': '确认按钮',
  'buttons.service': '服务',
  'buttons.connection': '连接',
  'buttons.connected': '已连接',
  'buttons.disconnected': '未连接',
  'buttons.lastError': '最近一次错误',
  'warnings.buttons_unusable': '确认按钮无法使用。请检查 acknowledge 中该服务的地址和令牌。',
};
