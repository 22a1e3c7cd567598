export const review = {
  'review.filter': 'Filter the review',
  'review.placeholder': 'Filter by labels, such as team=db',
  'review.period': 'Period:',
  'review.days': '{n} days',
  'review.countBy': 'Count by',
  'review.workingHours': 'Working hours',
  'rejected.workingHours':
    'Invalid working hours. Enter days and times such as mon-fri 09:00-18:00.',
  'review.firings': 'Firings',
  'review.notifications': 'Notifications',
  'review.escalations': 'Escalations',
  'review.offHours': 'Off-hours',
  'review.timeToAcknowledge': 'Median time to ack',
  'review.daily.firings': 'Firings per day',
  'review.daily.notifications': 'Notifications per day',
  'review.people': 'Notifications per person',
  'review.total': 'Total',
  'review.noLabel': '(label not set)',
  'review.unconfirmed': '+{n} unknown',
  'review.acknowledged': '{n} of {of}',
  'review.flapping':
    'Flapped {n} times. Add a keep_firing rule with "for: {duration}", or extend its rule by {duration}.',
  'review.none': 'No alerts in this period',
  'review.limited': 'Showing the top {n} of {of} rows.',
  'review.latest': 'Showing the latest {n} of {of} firings.',
  'review.showNotifications': 'Show notifications',
  'review.firing': 'Firing for',
  'review.endedAfter': 'Ended after {duration}',
  'review.expiredAfter': 'No longer reported; expired after {duration}',
  'review.resolvedAfter': 'Resolved after {duration}',
  'review.new': 'a server started with an empty history',
  'review.tooLarge':
    'The counts are incomplete: too many alerts or flushes. Shorten the period or add a filter.',
  'review.unknownAcknowledgements':
    'The alerts of some acknowledgements are unknown, so they are not counted.',
  'review.legend':
    'Only delivered notifications with a firing alert are counted, including repeats and escalations. A notification with alerts of several rows counts in each row, and once in the total.',
} as const;
