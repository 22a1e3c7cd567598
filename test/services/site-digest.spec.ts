// Replicas whose digests differ stop sharing alerts, so a new key or default must not change the digest of an unchanged file.
import { expect, it } from '@jest/globals';
import { finish } from '../../src/base/time-slices.ts';
import { destinationsDigest, settingsDigest } from '../../src/generation/destinations-digest.ts';
import { CASES } from './cases.ts';
import { configOf } from './lab.ts';

/** From the first setup of each type, recorded with 1.0.0. COMPAT(0.14.0): the second is its digest. */
const RELEASED = {
  webhook: ['3bb4602cc499', '108cf95531a9'],
  email: ['43bf4cc38776', '36d403e4c911'],
  pagerduty: ['183a946c2d01', 'c3bb2bc8e1e7'],
  opsgenie: ['2ca91ccfff28', '12c211f0e673'],
  wechat: ['7b1c96a2b893', '08c0ad943ead'],
  slack: ['8468f57cf3e6', '622a33bfeb14'],
  victorops: ['37fde0264636', '3b02d9d89dd6'],
  pushover: ['68be3a848ff7', 'f52fe83f0328'],
  sns: ['917e3bf52703', 'd42bc5a4b271'],
  telegram: ['22d3961dd490', 'cffbc5f50638'],
  discord: ['e43c4035f999', 'f1019c60bca9'],
  webex: ['0b95a6912e75', '474c8f35dc36'],
  msteams: ['99a2f31ffe28', '1b89197c0f3e'],
  msteamsv2: ['3be0caed22d3', '916c851df527'],
  jira: ['74c4afbd6064', '6609bb4276c0'],
  incidentio: ['e0e9b8d6621a', 'cb773a310dbb'],
  rocketchat: ['daf4160a62a2', '0f9b08f067a5'],
  mattermost: ['aae323f89472', 'd0c4d77622f7'],
  wecom_robot: ['c52e478d0670', '8570fb61cdb7'],
  dingtalk: ['9d1cbb003b71', '0efd36ac16da'],
  feishu: ['40f9bc373bd3', 'c7c05e45ca6e'],
  ntfy: ['b38a197b18f1', 'a0723e0b21fd'],
  http: ['f4a899c5d7a4', '45c9d51c328d'],
};

it.each(Object.entries(RELEASED))('gives %s the site digests of the releases', (kind, expected) => {
  const [first] = CASES.filter((each) => each.kind === kind).map(configOf);
  const digests = [destinationsDigest, settingsDigest].map((of) => first && finish(of(first)));
  expect(digests.map((each) => each?.slice(0, 12))).toEqual(expected);
});
