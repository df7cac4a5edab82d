// Starts the page, and loads its parts when they are needed (src/ui/chunks.rs). Everything else is Rust.
(function () {
  "use strict";

  // What a visitor chose must be there before the first paint. Storage throws where it is blocked; frames leave it alone.
  const root = document.documentElement;
  let language = navigator.language;
  let picture;
  try {
    const remembered = (what) => self === top && localStorage.getItem(`faultline.${what}`);
    const theme = remembered("theme");
    if (theme === "light" || theme === "dark") root.dataset.theme = theme;
    language = remembered("language") || language;
    picture = remembered("picture");
  } catch {
    // The system's theme it is, and the browser's language.
  }

  // The page of one scenario opens it; what is shared from there is a link as everywhere. Its language is the page's own
  // (src/ui/environment.rs): so the link stays plain.
  const scenario = document.querySelector("meta[name=faultline-scenario]")?.content;
  let opens = "";
  if (scenario) {
    const [, link, own] = /^(.*?)(?:[?]lang=(en|zh))?$/.exec(scenario);
    opens = `#${link}`;
    if (own && !location.hash) root.dataset.language = language = own;
    if (!location.hash) history.replaceState(true, "", opens);
  }
  // The header of a static page leads here, to a section and in its language. Shared links must not inherit its query.
  const [query, sought, isChinese] = /^[?](search|topics|incidents)?&?(zh)?$/.exec(location.search) ?? [];
  if (query) history.replaceState(history.state, "", location.pathname + location.hash);
  // The page has called these parts too early, and has started again (`miss` below).
  const missed = /^[?]missed=([\d,]+)$/.exec(location.search)?.[1].split(",") ?? [];
  if (missed.length) history.replaceState(history.state, "", location.pathname + location.hash);
  if (isChinese) {
    root.dataset.language = language = "zh";
    try {
      // The query is gone when the reader comes back to this page.
      if (self === top) localStorage.setItem("faultline.language", "zh-Hans");
    } catch {
      // It lasts until the page is left.
    }
  }
  root.lang = /^zh/.test(language) ? "zh-Hans" : "en";
  // The first frame that stands in the page is not that of any other address, which keeps only its header. The front page has two.
  const front = /^#?(1\/)?$/;
  const isElsewhere = location.hash !== opens && !(front.test(opens) && front.test(location.hash));
  const isEmbed = (link) => /[?&]embed=1(&|$)/.test(link);
  const opensEmbed = isEmbed(location.hash);
  if (isElsewhere) root.dataset.elsewhere = opensEmbed ? "embed" : "";

  // Who comes to an address sees its page from the top; who comes back to one sees what they left. The browser knows where
  // that was, but scrolls before the page is drawn, which is too short then. Entries of the history that somebody has been at
  // say so; those that the page writes (src/ui/environment.rs) do too. A frame, which its host may send anywhere, keeps nothing.
  const left = new Map();
  let arrivals = 0;
  /** Scrolls so far down once the page is as long; gives up after so many frames, or where somebody has gone on. */
  const scrollDown = (to, arrival, frames) => {
    if (arrival !== arrivals) return;
    if (root.scrollHeight - innerHeight >= to) scrollTo(0, to);
    else if (frames) requestAnimationFrame(() => scrollDown(to, arrival, frames - 1));
  };
  const arrive = () => history.replaceState(history.state || true, "");
  addEventListener("hashchange", ({ oldURL, newURL }) => {
    arrivals += 1;
    if (history.state) {
      if (left.has(newURL)) scrollDown(left.get(newURL), arrivals, 120);
      return;
    }
    if (self === top) left.set(oldURL, scrollY);
    scrollTo(0, 0);
    arrive();
  });
  arrive();

  /** Calls `use` with the first element that matches, as soon as there is one. */
  function whenPresent(selector, use) {
    const element = document.querySelector(selector);
    if (element) return use(element);
    const observer = new MutationObserver(() => {
      observer.disconnect();
      whenPresent(selector, use);
    });
    observer.observe(root, { childList: true, subtree: true, attributes: true });
  }

  /** Scrolls to a section of the front page. A phone has a group of topics closed at first. */
  function reveal(section) {
    section.querySelector(":scope > .open-family[aria-expanded=false]")?.click();
    section.scrollIntoView();
    section.focus({ preventScroll: true });
  }

  if (sought) whenPresent(`#${sought}`, reveal);

  // A history entry keeps what was typed into the search field (src/ui/page/contents.rs).
  if (typeof history.state === "string" && front.test(location.hash)) {
    whenPresent("#topics .summary, #topics .runs", () => document.getElementById("search").scrollIntoView());
  }

  // The fragment holds the app's state, so links to the front page's sections name their target in `data-jump`.
  addEventListener("click", (event) => {
    const id = event.target.closest?.("[data-jump]")?.dataset.jump;
    if (!id || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (front.test(location.hash)) event.preventDefault();
    whenPresent(`#${id}`, reveal);
  });

  // A menu of the header is open while it has the focus, which a link within the app would leave there.
  addEventListener("click", ({ target }) => target.closest?.(".sections a")?.blur(), { capture: true });

  // The first frame is there before the app. Input to one of its controls is repeated on the app's, whose ID is in `data-for`.
  const pending = new Set();
  function repeat(type, source, { clientX, clientY }) {
    const id = source.dataset.for;
    const isField = source.matches("input");
    if (pending.has(id) || (type === "focusin") !== isField) return;
    pending.add(id);
    announced(new Promise((resolve) => whenPresent(`${started}, #failure, #updated`, resolve)));
    if (id !== "flow") {
      return whenPresent(`#${id}`, (control) => {
        control.focus({ preventScroll: true });
        if (!isField) return control.click();
        control.value = source.value;
        control.dispatchEvent(new InputEvent("input", { bubbles: true }));
      });
    }
    whenPresent("#flow [data-written]", () => {
      const target = document.elementFromPoint(clientX, clientY)?.closest("#flow *");
      const pointer = { bubbles: true, buttons: 1, clientX, clientY, isPrimary: true, pointerId: 1, pointerType: "mouse" };
      for (const name of ["pointerdown", "pointerup", "click"]) target?.dispatchEvent(new PointerEvent(name, pointer));
    });
  }
  for (const type of ["click", "focusin"]) {
    addEventListener(type, (event) => {
      const source = event.target.closest?.(".first-frame [data-for]");
      if (source) repeat(type, source, event);
    });
  }

  // Names that only the build knows. The page in one file (xtask/publish) has no files to load, and brings itself.
  const glue = document.querySelector("link[rel=modulepreload]")?.href;
  /** Whether an address is that of a composed figure, as in static/fault-line.js. */
  const isComposed = (link) => /[?&]figure\.(hide=|controls=|edits=3\.)/.test(link) && !/[?&](only=|picture=(?!live))/.test(link);
  const wasm = document.querySelector("meta[name=faultline-module]")?.content;
  const keeper = new URL("sw.js", document.currentScript.src || location);

  // The build has divided the page (docs/internals/decisions/0004-code-splitting.md), and named the parts here in the order of their numbers,
  // each with its kilobytes and the numbers of its bases, and a protocol with its number of scenarios: "live=300 front=40+0 raft:62=90+5+20".
  // Their files are named after the module's.
  const listed = document.querySelector("meta[name=faultline-parts]");
  const parts = (listed?.content ?? "").split(" ").filter(Boolean).map((part, number) => {
    const [head, kilobytes, ...bases] = part.split(/[=+]/);
    const [name, count] = head.split(":");
    return { name, scenarios: count && Number(count), file: wasm.replace("_bg.wasm", `_${number}.wasm`), bytes: kilobytes * 1000, bases };
  });
  const main = { bytes: listed?.dataset.main * 1000 };
  const protocols = parts.filter(({ scenarios }) => scenarios);
  for (const protocol of protocols) protocol.mention = new RegExp(`(^|[/=, ]|%2[CF]|%3D)${protocol.name}`);

  let keepers;
  try {
    keepers = navigator.serviceWorker;
  } catch {
    // Frames without an origin may not even ask.
  }
  const isKept = Boolean(keepers?.controller);

  /** The link of a scenario as it is on its own page. */
  const plain = /^(1\/[^?]+)([?](embed=1|t=0us|lang=(en|zh)|&)+)?$/;
  /** These keys open more than a run and its picture. */
  const opensMore = /[?&](view=|compare=|beside=|order=|reveal|figure\.|assume\.|picture=pair|only=panel|embed=(?!1))/;

  /** The part of each page without a catalogue run. */
  const pages = { own: "language", sql: "sql", history: "later", shop: "shop", compare: "comparison", talk: "later" };
  /** Its sandbox is on the front page, and behind every other page without a run. */
  const frontProtocol = "redis-lock";

  /** A part after all that it needs. */
  const whole = (part) => [...part.bases.flatMap((number) => whole(parts[number])), part];
  const mentioned = (text) => protocols.filter(({ mention }) => mention.test(text));
  const isProgram = (part) => whole(part).some(({ name }) => name === "language");
  const mentionsOwn = (text) => /(^|[/= ])own\b/.test(text);

  /** The parts with these names. Some names stand for several. */
  function called(...names) {
    if (names.includes("front")) names.push(`${frontProtocol}.sandbox`);
    // A copy of a catalogue program takes its labels from it.
    if (names.includes("own")) names.push("language", "database", ...protocols.filter(isProgram).map(({ name }) => `${name}.sandbox`));
    return parts.filter(({ name, scenarios }) => names.includes(name) || (scenarios && names.includes("*")));
  }

  /** The parts that a link begins with. */
  function ofLink(link) {
    if (/^(1\/?)?([?]((lang|theme)=\w+&?)*)?$/.test(link) && !isInEmbed(link)) return called("front");
    const [, id = ""] = /^1\/([\w-]*)/.exec(link) ?? [];
    const own = mentioned(/^(1\/?)?([?]|$)/.test(link) ? frontProtocol : id);
    // The error page suggests the nearest of all scenarios.
    if (!own.length && !Object.hasOwn(pages, id)) return called("later", "front", "*");

    const runs = [...own, ...mentioned(link)];
    const isSandbox = id.endsWith("-sandbox");
    // The app reads an embed's program, and asks for what it uses.
    const ofProgram = mentionsOwn(link) && (isInEmbed(link) && id === "own" ? "language" : "own");
    if (isInEmbed(link) && isComposed(link)) {
      if (isSandbox && !runs.some(isProgram)) return called("composed", ...runs.map(({ name }) => `${name}.sandbox`));
      return [...runs, ...called("composed", "story", ofProgram)];
    }
    if (!id || !own.length) return [...runs, ...called("later", "front", pages[id], ofProgram)];

    const shown = /[?&]picture=(live|timeline|steps|subject)/.exec(link)?.[1] ?? (/[?&]only=/.test(link) ? "timeline" : !isInEmbed(link) && picture);
    if (opensMore.test(link) || shown === "pair" || runs.some(isProgram)) return [...runs, ...called("later", ofProgram)];
    return [...runs, ...called(isInEmbed(link) ? "run" : "page", shown, isSandbox && "live")];
  }
  /** A frame stays an embed, whatever link its host loads. */
  const isInEmbed = (link) => isEmbed(link) || (opensEmbed && self !== top);

  /** The parts that a text names. Input to the front page may lead from its sandbox to that protocol's scenarios. */
  function ofNames(text) {
    const names = text.split(" ");
    const isOnFront = names.includes("later") && /^#?(1\/?)?([?]|$)/.test(location.hash);
    return [...called(...names, mentionsOwn(text) && "own", isOnFront && frontProtocol), ...mentioned(text)];
  }

  /** The parts for a need (src/ui/chunks.rs), each after those that it needs. */
  function wanted(need) {
    const [names, link] = need.split(/#([^]*)/);
    const needed = [...ofNames(names), ...(link === undefined ? [] : ofLink(link))];
    // After one protocol, the page would miss the next.
    for (const part of missed.map((number) => parts[number]).filter(Boolean)) {
      needed.push(part, ...called("later", "front", (part.scenarios || part.name.endsWith(".sandbox")) && "*"));
    }
    // The build cannot tell which of the catalogue's programs use a database.
    if (needed.some(({ name }) => name.startsWith("database-"))) needed.push(...called("database"));
    return [...new Set(needed.flatMap(whole))];
  }

  let isReloading = false;
  let hasUserText = false;
  for (const type of ["input", "paste", "drop"]) addEventListener(type, () => (hasUserText = true), { capture: true });

  /** After a file has failed to load: if a deployment has replaced it, reloads the page or offers to, and returns true. */
  async function recover(file, isEssential = true) {
    if (!glue) return false;
    const index = await fetch(new URL(".", keeper), { cache: "no-cache" }).then((response) => response.text()).catch(() => "");
    const hash = /-[0-9a-f]{8,}/.exec(file)?.[0] ?? "";
    if (isReloading || !index.includes("faultline-module") || index.includes(hash)) return isReloading;

    // A cache may serve the old page again, so one reload never leads to another.
    const isFirstLoad = /navigate|back_forward/.test(performance.getEntriesByType("navigation")[0]?.type);
    isReloading = isEssential && isFirstLoad && !hasUserText;
    if (isReloading) location.reload();
    else await parsed.then(offerReload);
    return true;
  }

  const say = (english, chinese) => (/^zh/.test(root.lang) ? chinese : english);
  const button = (textContent, onclick) => Object.assign(document.createElement("button"), { className: "button", textContent, onclick });

  function showNotice(id, role, ...content) {
    const notice = Object.assign(document.createElement("p"), { id });
    notice.setAttribute("role", role);
    notice.append(...content);
    // A modal dialog would cover it.
    (document.querySelector("dialog[open]") ?? document.body).prepend(notice);
    return notice;
  }

  function offerReload() {
    if (document.getElementById("updated")) return;
    document.getElementById("failure")?.remove();
    const sentence = say("Faultline has been updated. Copy any unsaved text, then reload.", "Faultline 已更新。请先复制尚未保存的文本，再刷新页面。");
    showNotice("updated", "alert", sentence, button(say("Reload", "刷新"), () => location.reload()));
  }

  const tick = () => new Promise((resolve) => setTimeout(resolve));
  /** Resolves once the user has gone to another link, and the app has heard of it. */
  const nextLink = () => new Promise((resolve) => addEventListener("hashchange", resolve, { once: true })).then(tick);
  const unavailable = () => say(
    "This part of Faultline is not saved for offline use, and could not be downloaded.",
    "这部分内容没有离线保存，现在也无法下载。",
  );

  /** Matches once the app has rendered. */
  const started = ".app:not(.first-frame), .presenting";

  let question;
  /** Says that a download has failed. Resolves to whether to retry; all that have failed meanwhile get the same answer. */
  function askToRetry() {
    question ??= parsed.then(async () => {
      let answer;
      const answered = new Promise((resolve) => (answer = resolve));
      const buttons = [button(say("Retry", "重试"), () => answer(true))];
      // Before the app has started there is nothing to go back to.
      if (document.querySelector(started)) buttons.push(button(say("Cancel", "取消"), () => answer(false)));
      if (isKept && self === top) buttons.push(Object.assign(document.createElement("a"), { href: new URL(say("saved/", "saved/zh/"), keeper), textContent: say("Saved pages", "已保存的页面") }));
      const notice = showNotice("unavailable", "alert", unavailable(), ...buttons);
      addEventListener("online", () => answer(true), { once: true });
      nextLink().then(() => answer(false));
      const isRetried = await answered;
      notice.remove();
      question = undefined;
      return isRetried;
    });
    return question;
  }

  let waiting = 0;
  /** Shows the progress while the user waits for this. The style sheet delays the notice, so that it does not flash. */
  function announced(work) {
    waiting += 1;
    // The app's first render has removed an earlier notice.
    if (!document.getElementById("loading")) {
      showNotice("loading", "status", say("Loading…", "正在加载…"), Object.assign(document.createElement("progress"), { ariaHidden: true }));
      showProgress();
    }
    return work.finally(() => --waiting || document.getElementById("loading")?.remove());
  }

  function showProgress() {
    const coming = [main, ...parts].filter(({ received, isThere }) => received !== undefined && !isThere);
    const sum = (key) => coming.reduce((total, part) => total + part[key], 0);
    if (sum("bytes")) document.querySelector("#loading progress")?.setAttribute("value", sum("received") / sum("bytes"));
  }

  /** Fetches a part or the main module, and counts its bytes as they come. */
  async function download(part, file, options) {
    part.received = 0;
    const response = await fetch(file, options);
    const reader = response.clone().body?.getReader();
    const count = ({ value }) => {
      if (!value) return undefined;
      part.received += value.length;
      showProgress();
      return reader.read().then(count);
    };
    reader?.read().then(count).catch(() => {});
    return response;
  }

  // Any style sheet, whether this file or the app has added it.
  addEventListener("error", async ({ target }) => {
    const file = target.rel === "stylesheet" && target.getAttribute("href");
    if (!file || isLeft || (await recover(file)) || !(await askToRetry())) return;
    target.removeAttribute("href");
    target.setAttribute("href", file);
  }, { capture: true });

  let styles;
  /** Loads the style sheets that the front page does without; resolves once each has come or failed. */
  function styled() {
    const template = document.getElementById("later-styles");
    const settled = (link) => new Promise((resolve) => (link.onload = link.onerror = resolve));
    styles ??= Promise.all([...template.content.querySelectorAll("link")].map(settled));
    template?.replaceWith(template.content);
    return styles;
  }
  // A page that is not divided never waits for input, so it has them from the start.
  const needsStyles = (need) => !parts.length || !need.startsWith("#") || !(front.test(need) || (isInEmbed(need) && isComposed(need)));
  if (needsStyles(location.hash || "#")) styled();

  // What is seen first comes first: the module comes once the first frame has been seen that stands in the page, parts behind
  // any first frame. Where nothing is painted for now, behind another window say, they wait no longer than this.
  const patience = 1000;
  const seen = new Promise((resolve) => {
    setTimeout(resolve, patience);
    const look = (list) => list.getEntriesByName("first-contentful-paint").forEach(resolve);
    new PerformanceObserver(look).observe({ type: "paint", buffered: true });
  });
  const module = (isElsewhere || !glue ? Promise.resolve() : seen).then(() => wasm && download(main, wasm));
  const parsed = new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));
  const remove = (selector) => document.querySelectorAll(selector).forEach((element) => element.remove());
  // The header stays until the app has its own. Its margins depend on the page's outermost elements.
  if (isElsewhere) parsed.then(() => remove(opensEmbed ? ".first-frame" : ".first-frame main > * > *"));

  /** Where a link leads elsewhere, the first frame is on its scenario's own page: of that in somebody's frame, which may have
   * any size, the sentence. Of what is no scenario's, none is asked for. */
  async function preface(address) {
    if (!isElsewhere) return seen;
    const id = /^#1[/]([\w-]+)/.exec(address)?.[1];
    if (id?.endsWith("-sandbox")) return undefined;
    if (isKept || !plain.test(address.slice(1)) || !parts.some(({ name }) => id?.startsWith(`${name}-`))) return undefined;
    const own = /lang=(en|zh)/.exec(address)?.[1] ?? root.lang;
    const response = await fetch(new URL(`s/${id}/${/^zh/.test(own) ? "zh/" : ""}`, keeper));
    const page = new DOMParser().parseFromString(response.ok ? await response.text() : "", "text/html");
    await Promise.all([parsed, styled()]);
    const frame = page.querySelector(".first-frame");
    if (!frame || document.getElementById("flow")) return undefined;
    const isFrame = /embed=1/.test(address);
    frame.classList.toggle("embedded", isFrame);
    if (isFrame) {
      // An embed is no document: its sentence is below the picture.
      frame.querySelector(".screen")?.classList.remove("document", "whole-figure");
      frame.querySelector(".stage-bar")?.replaceWith(frame.querySelector(".caption"));
    }
    // Its links lead on from another folder.
    const needless = isFrame ? ".bar, .opening, .flow, .transport, .actions, .source-pane, noscript" : ".bar a, noscript";
    frame.querySelectorAll(needless).forEach((element) => element.remove());
    // The app puts the same link here; this one is only there for its size.
    frame.querySelector(".topic-link")?.removeAttribute("href");
    // An embed plays from the start.
    const sentence = frame.querySelector(".narration");
    if (isFrame && sentence) sentence.textContent = sentence.dataset.start;
    remove(".first-frame");
    delete root.dataset.elsewhere;
    root.lang = page.documentElement.lang;
    document.body.prepend(frame);
    return seen;
  }

  const ahead = Promise.all([module, preface(location.hash).catch(() => {})]);
  async function compile(part) {
    const response = await download(part, part.file, { priority: "low" });
    if (!response.ok) throw new Error(`${part.file}: ${response.status}`);
    // A host that does not know WebAssembly's media type keeps a part from being compiled while it comes.
    if (response.headers.get("Content-Type") === "application/wasm") return WebAssembly.compileStreaming(response);
    return WebAssembly.compile(await response.arrayBuffer());
  }
  /** Resolves to a part's module, or to nothing if its download has failed; the next call then tries again. */
  function begin(part) {
    part.module ??= ahead.then(() => compile(part)).catch(() => (part.module = undefined));
    return part.module;
  }

  /** The main module's exports, once it runs. */
  let rest;
  const arrivalsOfParts = new EventTarget();

  // A part uses the memory and the tables of the rest by their names, and functions by their slots.
  function enter(part, module) {
    if (part.isThere) return;
    const get = (_, name) => rest[name] ?? rest.table0.get(+name);
    new WebAssembly.Instance(module, { _: new Proxy({}, { get }) });
    part.isThere = true;
    arrivalsOfParts.dispatchEvent(new Event("part"));
  }

  const has = (need) => !parts.length || wanted(need).every(({ isThere }) => isThere);

  /** Downloads and instantiates parts without blocking; resolves to whether all have come. */
  async function attempt(needed, withStyles) {
    const missing = needed.filter(({ isThere }) => !isThere);
    // A connection may fail once.
    const coming = missing.map(async (part) => (await begin(part)) ?? begin(part));
    const [modules] = await Promise.all([Promise.all(coming), withStyles && styled()]);
    // A part must not run without the data of those before it.
    if (modules.includes(undefined)) return false;
    missing.forEach((part, index) => enter(part, modules[index]));
    // The browser may draw between the making of modules and what runs in them.
    await tick();
    return true;
  }

  /** Loads what the user is waiting for, until it has come or they give up. */
  async function load(need) {
    for (;;) {
      const work = attempt(wanted(need), needsStyles(need));
      if (await (has(need) ? work : announced(work))) return true;
      // A page that has been left cannot load a part, so nothing may run in it until it is shown again.
      if (isLeft) await new Promise((resolve) => addEventListener("pageshow", resolve, { once: true }));
      // A link stays in the address for the reload.
      else if (await recover(wasm)) return need.startsWith("#") && nextLink().then(() => false);
      else if (!(await askToRetry())) return false;
    }
  }

  // Input waits for the parts that handle it. These controls work without any, and a link loads its own.
  const selfContained = `a[href], summary, #play, .transport > button, #scrubber, #show-steps, #theme, #language, #search, .open-family,
    .front :is(#proceed, [id^=try-], #flow, #flow *, .live-menu *), #composed *, .first-frame *, #unavailable *, #updated *`;
  const controls = "button, input, select, textarea, label, svg, [tabindex='0']";

  /** The need of input to an element; nothing if it has none. */
  function needOf(element) {
    if (!rest || !element.closest?.(controls) || element.closest(selfContained)) return undefined;
    const named = element.closest("[data-needs]")?.dataset.needs;
    return named === "timeline" ? named : ["later", named].join(" ").trim();
  }

  let isReplaying = false;
  /** A queue of events that wait for their parts. Each is replayed in a task of its own, so that the app renders in between. */
  function eventQueue() {
    let last;
    let length = 0;
    return {
      mustHold: (need) => !isReplaying && (length > 0 || !has(need)),
      hold(need, replay) {
        length += 1;
        last = Promise.all([has(need) || load(need), last]).then(async ([isLoaded]) => {
          isReplaying = true;
          if (isLoaded) replay();
          isReplaying = false;
          await tick();
          length -= 1;
        });
      },
    };
  }

  /** A function that dispatches a copy of an input event. */
  function replayOf(event) {
    const { target, type, clientX, clientY } = event;
    const { value } = target;
    const copy = new event.constructor(type, event);
    const isInPicture = target.closest?.("#flow");
    return () => {
      if (type === "keydown") return document.activeElement.dispatchEvent(copy);
      if (/input|change/.test(type) && target.value !== value) target.value = value;
      // A picture that plays replaces its elements.
      const replacement = isInPicture && !target.isConnected && document.elementFromPoint(clientX, clientY)?.closest("#flow *");
      (replacement || target).dispatchEvent(copy);
    };
  }

  const input = eventQueue();
  /** The start of a touch, which is input only if it does not turn into scrolling. */
  let touch;
  function holdInput(event) {
    const { type, target, key } = event;
    if (isReplaying || (type === "keydown" && /^(Tab|Shift|Control|Alt|Meta)$/.test(key))) return;
    const isShortcut = rest && key === "?" && target.id !== "search";
    const need = touch?.need ?? needOf(target) ?? (isShortcut ? "later" : undefined);
    if (need === undefined || !(touch || input.mustHold(need))) return;

    event.stopImmediatePropagation();
    // The replay has the effect of a click, and the picture takes the keys that would scroll.
    if (type === "click" || (target.id === "flow" && /^( |Arrow|Home|End|Page)/.test(key))) event.preventDefault();
    const isHover = /enter|leave|focus|blur|wheel/.test(type) || (type === "pointermove" && !event.buttons);
    if (isHover) return;

    const replay = replayOf(event);
    if (type === "pointerdown" && event.pointerType === "touch") touch ??= { need, replays: [] };
    if (!touch) return input.hold(need, replay);
    touch.replays.push(replay);
    if (type === "pointerup") touch.replays.forEach((each) => input.hold(need, each));
    if (type === "pointerup" || type === "pointercancel") touch = undefined;
  }
  const pointerTypes = ["down", "move", "up", "cancel", "enter", "leave"].map((name) => `pointer${name}`);
  for (const type of [...pointerTypes, "click", "keydown", "input", "change", "focus", "blur", "wheel"]) {
    addEventListener(type, holdInput, { capture: true });
  }

  // A host's commands to an embed (src/ui/embedding/order.rs) keep their order while one waits for the parts of its link.
  const commands = eventQueue();
  const linkLengthMax = 64 * 1024;
  /** The link that the app is opening for its host. One that names no scenario misses the other protocols. */
  let hostLink;
  addEventListener("message", (event) => {
    const { data, origin, source } = event;
    if (source !== parent || data?.faultline !== 1) return;
    // The element hides its frame until that is ready, and so must tell its reader what the frame would.
    if (data.ask === "status") return source.postMessage({ faultline: 1, hasFailed: Boolean(document.querySelector("#failure, #unavailable, #updated")) }, "*");
    if (!rest) return;
    const hasLink = ["load", "return"].includes(data.do) && typeof data.link === "string" && data.link.length <= linkLengthMax;
    const link = hasLink && data.link.replace(/#\?secret=.*/, "").split("#").pop();
    // The app opens it at once, and so cannot ask for the error page or for what a program uses.
    const need = hasLink ? `${plain.test(link) ? "" : "later front"}${mentionsOwn(link) ? " own" : ""}#${link}` : "";
    if (!commands.mustHold(need)) {
      hostLink = link;
      setTimeout(() => (hostLink = undefined));
      return;
    }
    event.stopImmediatePropagation();
    commands.hold(need, () => dispatchEvent(new MessageEvent("message", { data, origin, source })));
  });

  /** How long the pointer or the focus must rest on a control or a link to start its download, in milliseconds. */
  const intentDelay = 80;
  let intent;
  for (const type of ["pointerover", "focusin"]) {
    addEventListener(type, ({ target, pointerType }) => {
      const link = target.closest?.("a[href^='#1/']");
      const need = link && rest ? link.getAttribute("href") : needOf(target);
      if (need === intent?.need || pointerType === "touch") return;
      clearTimeout(intent?.timer);
      intent = need === undefined || has(need) ? undefined : { need, timer: setTimeout(prefetch, intentDelay, need) };
    });
  }
  async function prefetch(need) {
    // A failure is reported only if the user then asks for it.
    if (!(await attempt(wanted(need), true))) return;
    // A button previews its effect under the pointer or the focus, which it has missed.
    const waited = document.querySelector("button:hover, button:focus");
    if (waited && needOf(waited) === need) waited.dispatchEvent(new Event(waited.matches(":hover") ? "pointerenter" : "focus"));
  }

  // A file that is dropped is read by the page (src/ui/sharing/import.rs), once it can: no browser opens it instead.
  let dropped;
  addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  });
  addEventListener("drop", (event) => {
    dropped = event.dataTransfer?.files[0];
    if (!dropped) return;
    event.preventDefault();
    if (rest && self === top) load("later");
  });
  addEventListener("paste", ({ clipboardData }) => {
    if (!rest || self !== top || has("later") || !clipboardData?.files[0]) return;
    dropped = clipboardData.files[0];
    load("later");
  });

  /** A frame only says what it uses. A page of this site that has it keeps that for offline use (static/offline.js). */
  function reportUsedFiles() {
    const channel = new BroadcastChannel("faultline-used");
    // The figure must also take input offline.
    const forInput = isComposed(location.hash) ? [] : wanted("later").map(({ file }) => new URL(file, location).href);
    const report = (entries) => channel.postMessage([...entries.map(({ name }) => name), ...forInput, new URL(".", keeper).href]);
    new PerformanceObserver((list) => report(list.getEntries())).observe({ type: "resource", buffered: true });
  }

  const mayKeep = parts.length > 0 && Boolean(keepers);
  if (mayKeep) whenPresent(started, () => (self === top ? import(new URL("offline.js", keeper)).catch(() => {}) : reportUsedFiles()));

  // What src/ui/chunks.rs calls.
  globalThis.faultlineParts = {
    /** The file that was dropped last, once. */
    takeDropped() {
      const file = dropped;
      dropped = undefined;
      return file;
    },
    load(need, exports) {
      rest ??= exports;
      main.isThere = true;
      return load(need);
    },
    has,
    whenLoaded: (need) => new Promise((resolve) => {
      const check = () => has(need) && resolve();
      arrivalsOfParts.addEventListener("part", check);
      check();
      if (dropped) load(need);
    }),
    scenarioCount: (id) => protocols.find(({ name }) => name === id)?.scenarios,
    reportFailure: (file) => void recover(file, false),
    /** Rust cannot wait in the middle of a call, or go on after this. The address has its state, apart from unsaved text. */
    miss(number, slot) {
      const kept = /[?&]readonly=1/.test(location.hash) ? "embed=1&readonly=1" : "embed=1";
      const fragment = hostLink ? `#${hostLink}${hostLink.includes("?") ? "&" : "?"}${kept}` : location.hash;
      history.replaceState(history.state, "", `?missed=${[...missed, number]}${fragment}`);
      if (!hasUserText && !isReloading) {
        isReloading = true;
        location.reload();
      }
      throw Object.assign(new Error(`${parts[number].name} is not loaded (slot ${slot})`), { name: "MissingPart" });
    },
  };
  wanted(location.hash || "#").forEach(begin);

  // Whatever goes wrong, the visitor reads a sentence and not an empty page.
  function fail(english, chinese, error) {
    if (document.querySelector("#failure, #updated")) return;
    const sentence = document.createElement("p");
    sentence.id = "failure";
    sentence.setAttribute("role", "alert");
    sentence.textContent = `${english} ${chinese} (${error.message})`;
    document.body.prepend(sentence);
  }

  // Rust that panics stops for good, and says so only in the console.
  function stopped(error) {
    if (isReloading) return;
    if (error?.name === "MissingPart") {
      fail("Faultline must load more of itself. Copy any unsaved text, then reload.", "Faultline 需要加载更多内容。请先复制尚未保存的文本，再刷新页面。", error);
    }
    if (!(error instanceof WebAssembly.RuntimeError)) return;
    fail("Faultline stopped by a mistake of its own. Please reload the page.", "Faultline 自身出错，已经停止。请重新加载页面。", error);
  }
  addEventListener("error", (event) => stopped(event.error));
  addEventListener("unhandledrejection", (event) => stopped(event.reason));

  // Leaving the page cancels its downloads, which is no failure.
  let isLeft = false;
  addEventListener("pagehide", () => (isLeft = true));
  addEventListener("pageshow", () => (isLeft = false));

  // Rust draws into the body, which the parser has yet to reach. Given the answer, the glue compiles while it downloads.
  parsed.then(() => {
    const starting = (glue ? Promise.all([import(glue), module]) : Promise.resolve([faultline]))
      .then(([page, module_or_path]) => page.default({ module_or_path }));
    (isElsewhere && glue ? announced(starting) : starting)
      .catch((error) => {
        if (isLeft) return addEventListener("pageshow", () => location.reload());
        // A frame without an origin, such as WordPress's, gets modules only from a host that allows every origin. The single file needs none.
        if (self.origin === "null" && document.querySelector("meta[name=faultline-pages]")) return location.replace(new URL(`faultline.html${location.hash}`, keeper));
        console.error(error);
        recover(wasm);
        fail(
          "Faultline could not start: it needs WebAssembly and all of its files.",
          "Faultline 无法启动：浏览器需要支持 WebAssembly，页面文件也要完整。",
          error,
        );
      });
  });
})();
