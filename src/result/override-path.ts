/** The path of an override: "services.web.servers" of "services.web.servers=3". */
export const pathOf = (set: string): string => set.slice(0, set.indexOf("="));
