/** The compiler fills it in from package.json, so that a build keeps its version when a clone is updated. */
declare const HONGBAO_VERSION: string;

/** The version of the code that runs. Results contain it because other versions may give other bytes. */
export const engineVersion = (): string => HONGBAO_VERSION;
