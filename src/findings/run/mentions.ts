/** Whether a text has a name as whole words. A short name, such as the data centre "c", is a part of many words. */
export const mentions = (text: string, name: string): boolean => spaced(text).includes(spaced(name));

const spaced = (text: string): string => ` ${text} `.replace(/[\s(),:“”]+/g, " ");
