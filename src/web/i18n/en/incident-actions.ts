export const incidentActions = {
  'action.by': 'Your name',

  'escalate.button': 'Escalate now',
  'escalate.title': 'Escalate this alert?',
  'escalate.groupTitle': 'Escalate this group?',
  'escalate.count': '{n} of {of} alerts',
  'escalate.text': 'Notifies {who} now. Escalation continues from there.',
  'escalate.none': 'Nothing to escalate: resolved, muted, or no next step notifies somebody else.',
  'escalate.ends': 'Ends the acknowledgement by {who}.',
  'escalate.restarts': 'Paging also restarts with {who}.',
  'escalate.redirected': '{n} of them are escalated too, instead of paging you again.',
  'escalate.redirected_one': '1 other alert is escalated too, instead of paging you again.',
  'escalate.others': 'That acknowledgement also covers {n} other alerts.',
  'escalate.others_one': 'That acknowledgement also covers 1 other alert.',
  'escalate.outdated':
    'Not escalated: the alert or its next step has changed. Review it and try again.',
  'escalate.done': 'Escalating to {who}',

  'pageTeam.button': 'Page team',
  'pageTeam.title': 'Page {team}',
  'pageTeam.first': 'Notifies {who} now.',
  'pageTeam.text': 'Creates an alert that fires until you or the team resolve it.',
  'pageTeam.message': 'Message',
  'pageTeam.placeholder': 'What is wrong, and what do you need?',
  'pageTeam.confirm': 'Send page',
  'pageTeam.done': 'Paging {who}',
  'pageTeam.rejected.unrouted': 'Cannot page this team: its route has no recipient now.',
  'pageTeam.rejected.silence': 'Cannot page this team: a silence would mute the page.',
  'pageTeam.rejected.inhibition': 'Cannot page this team: another alert would inhibit the page.',
  'pageTeam.rejected.mute_time_interval': 'Cannot page this team: its route is muted at this time.',
  'pageTeam.rejected.active_time_interval':
    'Cannot page this team: its route is inactive at this time.',
} as const;
