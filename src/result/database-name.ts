/** Whether a service has one of the usual names of databases: "db", "orders-postgres". */
export const isDatabaseName = (name: string): boolean =>
  /(?:^|[-_ ])(?:db|database|pg|postgres(?:ql)?|mysql|mariadb|mongo(?:db)?|sql|primary)(?:[-_ ]|$)/i.test(
    name,
  );
