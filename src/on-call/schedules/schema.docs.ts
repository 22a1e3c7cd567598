import { required, type KeysDocs, type SectionDocs } from '../../base/schema/key-docs.ts';

const rotationDocs: SectionDocs = {
  name: 'rotations',
  keys: {
    start: required(
      'Start of the first shift, as a local time such as `2027-01-04T09:00`. Later shifts start at the same time of day.',
    ),
    end: 'Local time at which the rotation ends.',
    every: 'Length of a shift in whole days, such as `1d` or `1w`. Required with several members.',
    members: required('People, in the order of their shifts.'),
    active_time_intervals:
      "Names of time intervals outside which the rotation is inactive. Those without a `location` are in the schedule's.",
  },
};

const confirmDocs: SectionDocs = {
  name: 'confirm',
  keys: {
    within: required('Time that the member has to confirm, at most `1d`.'),
    otherwise: required('Receiver to notify if the member has not confirmed by then.'),
  },
};

const noticeDocs: SectionDocs = {
  name: 'notices',
  keys: {
    name: required('Unique name within the schedule.'),
    before: 'Lead time, at most `14d`. By default, the notice is sent when the shift starts.',
    by: 'Contact method by which the member is notified. Required for people, unless `receiver` is set.',
    receiver: 'Receiver to notify instead of the member.',
    after_break:
      'Skips a shift that follows a shorter break of its member. Without such a break, the member gets one notice a week. At most `4d`. Defaults to `1d`, or to `0s` with `receiver`.',
    active_time_intervals:
      'Postpones the notice until one of these time intervals is active, or the shift starts.',
    confirm: { text: 'Requires the member to confirm the notice.', section: confirmDocs },
  },
};

const scheduleDocs: SectionDocs = {
  keys: {
    name: required('Unique name.'),
    location: required('IANA time zone of the rotations, such as `Europe/Berlin`.'),
    rotations: {
      ...required('The last active rotation in the list decides who is on call.'),
      section: rotationDocs,
    },
    substitutes: 'Other people whom an override can put on call.',
    notices: {
      text: '[Shift reminders, shift start notices and checks](shift-notices.md).',
      section: noticeDocs,
    },
    calendar: 'Serves the shifts as iCalendar feeds. Requires `acknowledge.link_key_file`.',
    calendar_revision: 'Any text. Changing it revokes the URLs of all feeds of the schedule.',
    page_labels:
      'Labels of the alert that [paging this team](incident-actions.md#page-a-team) creates. They must route to its receiver.',
    any_responder_can_page:
      'Lets every responder page this team. By default, their scope must cover `page_labels`.',
    matchers:
      'Responders whose scope covers these matchers can override the schedule. Without matchers, only unscoped responders can.',
  },
};

export const extensionKeys: KeysDocs = {
  schedules: { text: '[On-call schedules](schedules.md).', section: scheduleDocs },
};
