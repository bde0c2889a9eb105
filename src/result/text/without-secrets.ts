/** `user:password@`, also after the single slash of a normalised path. A password may contain a slash, but a port is no password. */
const PASSWORD = /(?<=\w\w:\/\/?)[^\s"/:@]*:(?!\d+\/)[^\s"]*@/g;
/** Over HTTP, a token often takes the place of the user. */
const TOKEN_AS_USER = /(?<=https?:\/\/?)[^\s"/]+@/gi;
/** The value of a parameter such as `private_token` or `X-Amz-Signature`. */
const PARAMETER =
  /(?<=[?&;][\w.-]{0,40}(?:token|key|secret|sig|signature|pass|password|pwd|auth|credential|jwt)=)[^\s"'&;#]+/gi;

/** A text with `***` in place of the passwords and tokens in its addresses. */
export const withoutSecrets = (text: string): string =>
  text.replace(PASSWORD, "***@").replace(TOKEN_AS_USER, "***@").replace(PARAMETER, "***");
