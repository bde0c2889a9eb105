/** Takes the place of a report, for tests that do not read it. */
export const blankPage = async (): Promise<string> => "<!doctype html><title>A run · hongbao</title>\n";
