import { resolve } from "node:path";
import type { ReadDistribution } from "../measurements/measured-distribution.ts";
import type { DataText } from "../measurements/read-requests.ts";
import type { Problem } from "../problem.ts";
import { remember } from "../remember.ts";
import type { ParsedYaml } from "../text/parsed-yaml.ts";
import { PART_BYTES } from "../text/read-parts.ts";
import { DISK, type Disk, type FileBytes } from "./disk.ts";
import type { ReadTraffic } from "./traffic-file.ts";

/**
 * Files in the state in which they were first read, so that all users of this object see the same state. Their parsed content is kept,
 * too, and reused for each change of a scenario.
 */
export class FilesRead {
  readonly disk: Disk;
  /** About the size of the parts in which long files of measurements are read. */
  readonly partBytes: number;
  private readonly bytes = remember<FileBytes>();
  /** Files of measurements. */
  readonly data = remember<DataText | { problem: Problem }>();
  /** The parsed content of files, by everything that it depends on. */
  readonly trees = remember<ParsedYaml>(32);
  readonly traffic = remember<ReadTraffic | undefined>(32);
  readonly distributions = remember<ReadDistribution>(32);

  constructor(disk = DISK, partBytes = PART_BYTES) {
    this.partBytes = partBytes;
    this.disk = disk;
  }

  bytesOf(file: string, sizeMax: number): FileBytes {
    const path = resolve(file);
    return this.bytes(`${sizeMax} ${path}`, () => this.disk.read(path, sizeMax));
  }
}
