/** A command of an SVG path. Its numbers are whole tenths of a pixel. */
interface Command {
  readonly letter: string;
  readonly numbers: readonly number[];
}

/** An outline of straight lines, rounded to a tenth of a pixel. Relative coordinates halve its length. Other paths are only rounded. */
export function shortPath(d: string): string {
  const commands = [...d.matchAll(/([A-Za-z])([^A-Za-z]*)/g)].map(([, letter = "", rest = ""]) => {
    const words = rest.split(/[ ,]+/).filter((word) => word !== "");
    return { letter, numbers: words.map((word) => Math.round(Number(word) * 10)) };
  });
  if (!commands.every(({ letter }) => "MLHVZ".includes(letter))) return rounded(d);
  return pathText(relativeCommands(commands));
}

/** Replaces the lines to absolute points (L, H, V) by relative steps (l, h, v). */
function relativeCommands(commands: readonly Command[]): Command[] {
  const steps: Command[] = [];
  let start = { x: 0, y: 0 };
  let position = start;
  for (const { letter, numbers } of commands) {
    const [first = 0, second = 0] = numbers;
    if (letter === "M") start = { x: first, y: second };
    if (letter === "M" || letter === "Z") {
      position = start;
      steps.push({ letter, numbers: letter === "M" ? [first, second] : [] });
      continue;
    }
    let target = { x: first, y: second };
    if (letter === "H") target = { x: first, y: position.y };
    if (letter === "V") target = { x: position.x, y: first };
    const dx = target.x - position.x;
    const dy = target.y - position.y;
    position = target;
    if (dx !== 0 && dy !== 0) steps.push({ letter: "l", numbers: [dx, dy] });
    else if (dx !== 0) addAlongAxis(steps, "h", dx);
    else if (dy !== 0) addAlongAxis(steps, "v", dy);
  }
  return steps;
}

/** Adds a step along an axis, or lengthens the last step if that has the same direction. */
function addAlongAxis(steps: Command[], letter: "h" | "v", distance: number): void {
  const last = steps.at(-1);
  const lastDistance = last?.numbers[0] ?? 0;
  const continues = last?.letter === letter && Math.sign(lastDistance) === Math.sign(distance);
  if (continues) steps[steps.length - 1] = { letter, numbers: [lastDistance + distance] };
  else steps.push({ letter, numbers: [distance] });
}

/** Several diagonal steps in a row need their letter only once. */
function pathText(steps: readonly Command[]): string {
  const texts = steps.map(({ letter, numbers }, i) => {
    const text = numbers.map(tenths).map(separated).join("");
    return letter === "l" && steps[i - 1]?.letter === "l" ? text : letter + text.trimStart();
  });
  return texts.join("");
}

/** Numbers with one decimal at most. */
export function rounded(text: string): string {
  return text.replace(/-?\d+\.\d+(?:e-\d+)?/g, (n) => String(Math.round(Number(n) * 10) / 10));
}

/** 123 as "12.3", -5 as "-.5". */
function tenths(n: number): string {
  const text = String(Math.abs(n)).padStart(2, "0");
  const whole = text.slice(0, -1).replace(/^0+/, "");
  const decimal = text.slice(-1);
  return `${n < 0 ? "-" : ""}${decimal === "0" ? whole || "0" : `${whole}.${decimal}`}`;
}

/** A number after another number. A minus sign needs no space before it. */
const separated = (text: string): string => (text.startsWith("-") ? text : ` ${text}`);
