import { type ChildProcess, execFileSync, fork, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { freePort } from "../../free-port.ts";

/** How long something took, as a process says. */
export interface Note {
  kind: string;
  ms: number;
}

type Variables = Readonly<Record<string, string | number>>;

/** Programs of a real system, in a temporary folder. All listen on 127.0.0.1 only, and end with the study. */
export class Machine {
  readonly folder = mkdtempSync(join(tmpdir(), "hongbao-real-"));
  private readonly keeper: ChildProcess;
  /** By process: how much of its output has been read. */
  private readonly read = new Map<string, number>();

  constructor() {
    chmodSync(this.folder, 0o755);
    // A terminal's Ctrl-C does not reach it, so that it can end the others.
    const keeper = fileURLToPath(new URL("keeper.js", import.meta.url));
    this.keeper = fork(keeper, [this.folder], { detached: true, execArgv: [] });
  }

  /** Starts a program that listens on a port, and waits until it does. */
  async start(name: string, port: number, command: string, args: readonly string[], more: object = {}) {
    this.keeper.send({ name, command, args, ...more });
    for (let tries = 0; !(await isOpen(port)); tries++) {
      if (tries === 300) throw new Error(`${name} did not start: ${this.log(name)}`);
      await pause(100);
    }
  }

  /** Starts one of the Node.js programs beside this file, on a port of its own or on a given one. */
  async node(name: string, program: string, env: Variables = {}, port?: number): Promise<number> {
    const PORT = port ?? (await freePort());
    const file = fileURLToPath(new URL(program, import.meta.url));
    const texts = Object.entries({ ...env, PORT }).map(([key, value]) => [key, `${value}`]);
    await this.start(name, PORT, process.execPath, [file], { env: Object.fromEntries(texts) });
    return PORT;
  }

  async redis(): Promise<number> {
    const port = await freePort();
    const args = ["--port", `${port}`, "--bind", "127.0.0.1", "--save", ""];
    await this.start("redis", port, "redis-server", args);
    return port;
  }

  /** A balancer over web servers, with its usual settings but for a shorter timeout. */
  async nginx(servers: readonly number[]): Promise<number> {
    const port = await freePort();
    const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    const configuration = `
daemon off; master_process off; pid ${this.folder}/nginx.pid;
events { worker_connections 1024; }
http {
  access_log off;
  ${temporary.map((name) => `${name}_temp_path ${this.folder}/nginx-${name};`).join(" ")}
  upstream web { ${servers.map((server) => `server 127.0.0.1:${server};`).join(" ")} keepalive 32; }
  server {
    listen 127.0.0.1:${port};
    location / {
      proxy_pass http://web; proxy_http_version 1.1; proxy_set_header Connection "";
      proxy_read_timeout 1s;
    }
  }
}`;
    const file = join(this.folder, "nginx.conf");
    writeFileSync(file, configuration);
    await this.start("nginx", port, "nginx", ["-p", this.folder, "-e", "stderr", "-c", file]);
    return port;
  }

  async postgres(): Promise<number> {
    const port = await freePort();
    const bin = postgresFolder() ?? "";
    const data = join(this.folder, "data");
    mkdirSync(data, { mode: 0o700 });
    // PostgreSQL refuses to run as root.
    const user = process.getuid?.() === 0 ? Number(execFileSync("id", ["-u", "postgres"])) : undefined;
    if (user !== undefined) chownSync(data, user, user);
    const as = user === undefined ? {} : { uid: user, gid: user };
    const init = ["-D", data, "-A", "trust", "-U", "postgres", "--no-sync"];
    execFileSync(join(bin, "initdb"), init, { cwd: this.folder, stdio: "ignore", ...as });
    const settings = ["listen_addresses=127.0.0.1", "unix_socket_directories=", "fsync=off"];
    const args = ["-D", data, "-p", `${port}`, ...settings.flatMap((setting) => ["-c", setting])];
    await this.start("postgres", port, join(bin, "postgres"), args, { user });
    return port;
  }

  signal(name: string, signal: NodeJS.Signals): void {
    this.keeper.send({ name, signal });
  }

  /** What the processes have noted since the last time, in lines of "kind,ms". */
  notes(): Note[] {
    return readdirSync(this.folder)
      .filter((file) => file.endsWith(".log"))
      .flatMap((file) => {
        const lines = readFileSync(join(this.folder, file), "utf8").split("\n").slice(0, -1);
        const fresh = lines.slice(this.read.get(file) ?? 0);
        this.read.set(file, lines.length);
        return fresh.flatMap((line) => {
          const [, kind = "", ms] = /^(\w+),([\d.]+)$/.exec(line) ?? [];
          return ms === undefined ? [] : [{ kind, ms: Number(ms) }];
        });
      });
  }

  private log(name: string): string {
    const file = join(this.folder, `${name}.log`);
    return existsSync(file) ? readFileSync(file, "utf8") : "it wrote nothing";
  }

  async end(): Promise<void> {
    const ended = once(this.keeper, "exit");
    this.keeper.disconnect();
    await ended;
  }
}

/** Says which of the programs that a study needs are missing, and how to get them. */
export function missing(...programs: ("nginx" | "postgresql" | "redis-server")[]): string {
  const gone = programs.filter((name) =>
    name === "postgresql" ? postgresFolder() === undefined : spawnSync(name, ["-v"]).error !== undefined,
  );
  return gone.length === 0 ? "" : `${gone.join(", ")} missing: apt-get install ${gone.join(" ")}`;
}

/** Where PostgreSQL's programs are: Debian keeps them out of the PATH. */
function postgresFolder(): string | undefined {
  const debian = "/usr/lib/postgresql";
  const versions = existsSync(debian)
    ? readdirSync(debian).map((version) => join(debian, version, "bin"))
    : [];
  return [...(process.env.PATH ?? "").split(":"), ...versions].find((bin) => existsSync(join(bin, "initdb")));
}

async function isOpen(port: number): Promise<boolean> {
  const socket = connect(port, "127.0.0.1");
  try {
    await once(socket, "connect");
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
