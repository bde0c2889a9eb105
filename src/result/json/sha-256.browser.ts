/** The constants of SHA-256: 32 bits of the fractions of square and cube roots of primes. */
const PRIMES = Array.from({ length: 312 }, (_, n) => n).filter(isPrime);
const START = Uint32Array.from(PRIMES.slice(0, 8), (prime) => (Math.sqrt(prime) % 1) * 2 ** 32);
const ROUNDS = Uint32Array.from(PRIMES, (prime) => (Math.cbrt(prime) % 1) * 2 ** 32);

function isPrime(n: number): boolean {
  for (let by = 2; by * by <= n; by++) if (n % by === 0) return false;
  return n > 1;
}

/** SHA-256 (FIPS 180-4) of a text in UTF-8. The browser's own function is asynchronous. */
export function sha256(text: string): Uint8Array {
  const bytes = new TextEncoder().encode(text);
  const padded = new DataView(new ArrayBuffer(64 * Math.ceil((bytes.length + 9) / 64)));
  new Uint8Array(padded.buffer).set(bytes);
  padded.setUint8(bytes.length, 0x80);
  padded.setBigUint64(padded.byteLength - 8, 8n * BigInt(bytes.length));
  const hash = START.slice();
  for (let at = 0; at < padded.byteLength; at += 64) addBlock(hash, padded, at);
  const digest = new DataView(new ArrayBuffer(32));
  hash.forEach((word, i) => {
    digest.setUint32(4 * i, word);
  });
  return new Uint8Array(digest.buffer);
}

/** SHA-256 in hex. */
export function sha256Hex(text: string): string {
  return [...sha256(text)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

type EightWords = [number, number, number, number, number, number, number, number];
const words = new Uint32Array(64);

function addBlock(hash: Uint32Array, block: DataView, at: number): void {
  for (let i = 0; i < 16; i++) words[i] = block.getUint32(at + 4 * i);
  for (let i = 16; i < 64; i++) {
    const near = word(i - 2);
    const far = word(i - 15);
    const mixed = rotateRight(near, 17) ^ rotateRight(near, 19) ^ (near >>> 10);
    words[i] =
      word(i - 16) + word(i - 7) + mixed + (rotateRight(far, 7) ^ rotateRight(far, 18) ^ (far >>> 3));
  }
  let [a, b, c, d, e, f, g, h] = hash as unknown as EightWords;
  for (let i = 0; i < 64; i++) {
    const ofE = (rotateRight(e, 6) ^ rotateRight(e, 11) ^ rotateRight(e, 25)) + ((e & f) ^ (~e & g));
    const ofA = (rotateRight(a, 2) ^ rotateRight(a, 13) ^ rotateRight(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
    const next = (h + ofE + (ROUNDS[i] as number) + word(i)) | 0;
    [a, b, c, d, e, f, g, h] = [(next + ofA) | 0, a, b, c, (d + next) | 0, e, f, g];
  }
  [a, b, c, d, e, f, g, h].forEach((value, i) => {
    hash[i] = (hash[i] as number) + value;
  });
}

const word = (i: number): number => words[i] as number;
const rotateRight = (value: number, by: number): number => (value >>> by) | (value << (32 - by));
