// What live-data.ts has written into the page.
export const data = JSON.parse(document.getElementById("live-data").textContent);
