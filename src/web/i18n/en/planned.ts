export const planned = {
  'planned.text': 'Defined in the extensions file or through the API.',
  'planned.none': 'No silences are planned',
  'planned.next': 'Next times',
  'planned.never': 'not within a year',
  'planned.open': 'as long as it is planned',
  'planned.skip': 'Skip this one',
  'planned.skipTitle': 'Skip this occurrence?',
  'planned.skipText':
    'Matching alerts will notify during this time. This cannot be undone, but you can create a silence instead. Other occurrences are not affected.',
  'planned.skipConfirm': 'Skip',
  'planned.replaced': 'Replaced',
  'planned.skipped': 'Skipped',
  'planned.skippedNow': 'Skipped: notifications are sent during this occurrence of {name}',
} as const;
