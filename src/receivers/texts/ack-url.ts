/** The route label that holds the acknowledgement link. */
export const ACK_URL = 'ack_url';
