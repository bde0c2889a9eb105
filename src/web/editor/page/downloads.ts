import { escaped } from "../../../result/text/escaped.ts";
import { bytesOf } from "../file-content.ts";
import { isAbsent } from "../given-files.ts";
import { GIVEN_GALLERY, type GivenFiles } from "../messages.ts";

/** Saves a file on the reader's computer. */
export function download(content: BlobPart, name: string, type: string): void {
  const href = URL.createObjectURL(new Blob([content], { type }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 1000);
}

/** "Our shop" as "our-shop". */
export const fileName = (name: string): string =>
  name
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, "-")
    .replaceAll(/^-|-$/g, "") || "system";

/** Saves a scenario, and the files that it needs unless they come with hongbao. Returns the paths of these files, also of absent ones. */
export function saveFiles(name: string, text: string, files: GivenFiles): string[] {
  const own = fileName(name);
  download(text, `${own}${`${own}.yaml` in files ? "-changed" : ""}.yaml`, "text/yaml");
  const needed: string[] = [];
  for (const [path, content] of Object.entries(files)) {
    if (path.startsWith(`${GIVEN_GALLERY}/`)) continue;
    if (!isAbsent(content)) download(bytesOf(content), path.replace(/.*\//, ""), "application/octet-stream");
    needed.push(path);
  }
  return needed;
}

/** What a saved page can contain: a system, or an evening to rehearse. */
type Content = "own" | "rehearsal";

/** The offline page with another system in it, or with an evening. */
export function pageWith(source: string, text: string, content: Content = "own"): string {
  const plain = source.replaceAll(
    /<meta name="hongbao-(?:file|own|window|rehearsal)"(?:"[^"]*"|[^">])*>\n?/g,
    "",
  );
  return plain.replace(
    "</head>",
    () => `<meta name="hongbao-${content}" content="${escaped(text).replaceAll("\n", "&#10;")}">\n</head>`,
  );
}

/** What a saved page contains, or what a report has passed to the page. */
export const ownText = (content: Content | "window" = "own"): string | undefined =>
  document.querySelector<HTMLMetaElement>(`meta[name=hongbao-${content}]`)?.content;

/** An SVG drawing as a PNG file, twice as sharp as on the screen. */
export async function pngOf(svg: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement("canvas");
  canvas.width = 2 * image.width;
  canvas.height = 2 * image.height;
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error("The picture is too large.")) : resolve(blob)));
  });
}
