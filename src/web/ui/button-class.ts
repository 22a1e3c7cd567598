export function smallButtonClass(isPrimary: boolean): string {
  return isPrimary ? 'button button-small button-primary' : 'button button-small';
}
