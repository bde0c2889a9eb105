import type { MapItem } from "../../../report/map/diagram.ts";
import { flattened, type SvgElement } from "../../../report/map/svg.ts";
import { nothing, svg } from "./dom.ts";

export const idOf = (item: MapItem): string => ("part" in item ? item.part : item.link).id;

/** An element of the map for lit-html, which needs the names of tags and attributes in its templates. */
export function elementTemplate({ tag, attributes: of, content = [] }: SvgElement): unknown {
  if (typeof content === "string") return svg`<text class=${of.class} x=${of.x} y=${of.y}>${content}</text> `;
  if (tag === "g") return svg`<g class=${of.class}>${content.map(elementTemplate)}</g>`;
  if (tag === "rect")
    return svg`<rect class=${of.class} x=${of.x} y=${of.y} width=${of.width} height=${of.height} rx=${of.rx}></rect>`;
  return svg`<path class=${of.class} d=${of.d} transform=${of.transform ?? nothing}
    pathLength=${of.pathLength ?? nothing} stroke-dasharray=${of["stroke-dasharray"] ?? nothing}></path>`;
}

/** A part or an arrow as a button. */
export function buttonTemplate(
  item: MapItem,
  group: SvgElement,
  { isChosen, isTabStop }: { readonly isChosen: boolean; readonly isTabStop: boolean },
): unknown {
  const { attributes: of } = group;
  const children = flattened(group).slice(1);
  // The visible texts come first, so that people can say them to programs that click by voice.
  const texts = children.flatMap(({ content }) => (typeof content === "string" ? content : []));
  const place =
    "link" in item
      ? `${item.from.part.name} to ${item.to.part.name}`
      : (item.set?.name ?? item.instance ?? item.region);
  // A thin stroke is hard to hit.
  const stroke = children.find(({ attributes }) => attributes.class === "arrow");
  return svg`<g class="${of.class}${isChosen ? " chosen" : ""}" data-key=${item.key}
    data-part=${of["data-part"] ?? nothing} data-link=${of["data-link"] ?? nothing}
    role="button" tabindex=${isTabStop ? 0 : -1} aria-pressed=${isChosen} aria-label=${[...texts, place].filter(Boolean).join(", ")}
    >${stroke ? svg`<path class="near" d=${stroke.attributes.d}></path>` : nothing}${children.map(elementTemplate)}</g>`;
}
