// Replicas whose digests differ stop sharing alerts, so a new key or default must not change the digest of an unchanged file.
import { expect, it } from '@jest/globals';
import { finish } from '../../src/base/time-slices.ts';
import { settingsDigest } from '../../src/generation/destinations-digest.ts';
import { CASES } from './cases.ts';
import { configOf } from './lab.ts';

/** COMPAT(0.14.0): recorded with it, from the first setup of each type. */
const RELEASED = {
  webhook: '108cf95531a9',
  email: '36d403e4c911',
  pagerduty: 'c3bb2bc8e1e7',
  opsgenie: '12c211f0e673',
  wechat: '08c0ad943ead',
  slack: '622a33bfeb14',
  victorops: '3b02d9d89dd6',
  pushover: 'f52fe83f0328',
  sns: 'd42bc5a4b271',
  telegram: 'cffbc5f50638',
  discord: 'f1019c60bca9',
  webex: '474c8f35dc36',
  msteams: '1b89197c0f3e',
  msteamsv2: '916c851df527',
  jira: '6609bb4276c0',
  incidentio: 'cb773a310dbb',
  rocketchat: '0f9b08f067a5',
  mattermost: 'd0c4d77622f7',
  wecom_robot: '8570fb61cdb7',
  dingtalk: '0efd36ac16da',
  feishu: 'c7c05e45ca6e',
  ntfy: 'a0723e0b21fd',
  http: '45c9d51c328d',
};

it.each(Object.entries(RELEASED))('gives %s the site digest of 0.14.0', (kind, expected) => {
  const [first] = CASES.filter((each) => each.kind === kind).map(configOf);
  expect(first && finish(settingsDigest(first)).slice(0, expected.length)).toBe(expected);
});
