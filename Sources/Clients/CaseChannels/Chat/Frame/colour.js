// Returns black or white, whichever has the higher contrast (WCAG 2) on a colour "#rrggbb". It is 4.58 at least.
export function inkOn(colour) {
  const luminance = [.2126, .7152, .0722].reduce((sum, weight, index) => {
    const part = parseInt(colour.substr(1 + 2 * index, 2), 16) / 255;
    return sum + weight * (part <= .04045 ? part / 12.92 : ((part + .055) / 1.055) ** 2.4);
  }, 0);
  return luminance > .179 ? "#000" : "#fff";
}
