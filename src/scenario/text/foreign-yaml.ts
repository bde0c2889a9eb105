import type { YAMLError } from "yaml";

/** A syntax error in another program's YAML. The parser's own message may quote the text, which may be a password. */
export const syntaxErrorText = ({ code }: YAMLError): string =>
  `not valid YAML: ${code.toLowerCase().replaceAll("_", " ")}`;
