import { missingPrograms } from "./programs.ts";

/** Before the long tier: ends at once if a program is missing, because skipped tests would look like a pass. */
export default function requirePrograms(): void {
  const missing = missingPrograms();
  if (missing.length === 0) return;
  console.error(["The long tests cannot start. `npm test` needs only Node.js.", ...missing].join("\n\n"));
  process.exit(1);
}
