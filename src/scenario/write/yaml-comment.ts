/** A text within a comment of YAML. A line break, such as the name of a file may have, would end the comment. */
export const inComment = (text: string): string => text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ");
