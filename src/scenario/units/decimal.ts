/** The shortest decimal text that reads as exactly this number, without an exponent. */
export function plainDecimal(value: number): string {
  return shiftDecimal(value, 0);
}

/** The decimal text of value x 10^places. It is shifted as a text, so that rounding changes no digit. */
export function shiftDecimal(value: number, places: number): string {
  if (value < 0) return `-${shiftDecimal(-value, places)}`;
  const [mantissa = "", exponent = "0"] = String(value).split("e");
  const [whole = "", fraction = ""] = mantissa.split(".");
  const digits = whole + fraction;
  const point = whole.length + Number(exponent) + places;
  const left = point > 0 ? digits.slice(0, point).padEnd(point, "0") : "";
  const right = point > 0 ? digits.slice(point) : digits.padStart(digits.length - point, "0");
  return trimZeros(left, right);
}

function trimZeros(left: string, right: string): string {
  const whole = left.replace(/^0+(?=.)/, "") || "0";
  const fraction = right.replace(/0+$/, "");
  return fraction === "" ? whole : `${whole}.${fraction}`;
}
