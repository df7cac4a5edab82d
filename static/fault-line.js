// Faultline's <fault-line> element: see docs/guide/embedding.md.
(() => {
  // A page may bring this file twice.
  if (customElements.get("fault-line")) return;
  // So many frames are alive at once; `live` has those with one, the one used last at the end.
  const most = 4;
  const all = new Set();
  const live = [];
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const still = matchMedia("(prefers-reduced-motion: reduce)");
  const idle = () => ![...all].some((it) => it.playing || (it.waiting && it.asked));
  // What is ours stands apart from the host's styles; of the element itself these give way to any of theirs.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`:host{display:block;position:relative;overflow:hidden;height:var(--run-height,440px);background:Canvas;background:light-dark(#F5F7F8,#0F161B)}
:host([hidden]){display:none}
:host([composed]){background:none}
iframe{position:absolute;inset:0;width:100%;height:100%;border:0;opacity:0}
button{position:absolute;z-index:1;left:12px;bottom:6px;height:40px;padding:0 24px;font:600 15px system-ui;cursor:pointer;border:0;border-radius:24px;background:CanvasText;color:Canvas}
p{position:absolute;left:50%;top:min(40%,180px);translate:-50% -50%;width:max-content;max-width:80%;margin:0;padding:10px 16px;border-radius:12px;font:15px/1.4 system-ui;text-align:center;background:CanvasText;color:Canvas;animation:late .5s step-end}
p:empty{display:none}
p button{position:static;display:block;margin:8px auto 0;background:Canvas;color:CanvasText}
@keyframes late{0%{opacity:0}}
span{display:inline-block;width:11px;height:13px;margin-right:10px;background:currentColor;clip-path:polygon(0 0,100% 50%,0 100%)}`);
  // The picture is the host's, in the place that is ours.
  const put = (it, style) => it && (it.style.cssText += `margin:0;border:0;padding:0;max-width:none;max-height:none;float:none;${style}`.replaceAll(";", "!important;"));
  const watch = (options, act) => new IntersectionObserver((seen) => seen.forEach(act), options);
  const near = watch({ rootMargin: "100%" }, ({ target, isIntersecting }) => {
    target.near = isIntersecting;
    all.forEach((it) => it.near && it.open());
  });
  const view = watch({ threshold: [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6] }, (seen) => {
    const it = seen.target;
    it.seen = seen.intersectionRatio >= 0.6 || seen.intersectionRect.height >= innerHeight * 0.6;
    if (!seen.isIntersecting && it.playing) it.pause((it.left = true));
    it.auto();
  });

  class FaultLine extends HTMLElement {
    static observedAttributes = ["src", "height", "theme", "lang", "view", "play", "readonly", "reveal", "name"];

    // A copy of the element, as caches and saved pages keep it, has nothing of this.
    root = this.attachShadow({ mode: "open" });
    picture = document.createElement("div");
    notice = Object.assign(document.createElement("p"), { role: "status" });

    connectedCallback() {
      all.add(this);
      this.retheme();
      if (!this.sign) {
        this.root.adoptedStyleSheets = [sheet];
        this.picture.append(document.createElement("slot"));
        this.root.append(this.picture, (this.sign = this.button()), this.notice);
      }
      this.resize();
      this.picture.hidden = this.reveals();
      this.sign.hidden = this.isComposed();
      // The whole picture, as large as there is room.
      put(this.querySelector("a"), "position:absolute;inset:0 0 60px;overflow:hidden;");
      put(this.querySelector("img"), "width:100%;height:100%;object-fit:contain;");
      this.addEventListener("click", this);
      // The host may change its theme by a mark on anything around the run.
      this.marks = new MutationObserver(() => this.retheme());
      for (let it = this.parentNode; it; it = it.parentNode ?? it.host) this.marks.observe(it, { attributes: true });
      near.observe(this);
      view.observe(this);
    }

    disconnectedCallback() {
      all.delete(this);
      [near, view].forEach((watcher) => watcher.unobserve(this));
      this.marks.disconnect();
      this.close();
    }

    attributeChangedCallback(name) {
      if (!all.has(this)) return;
      this.resize();
      this.retheme();
      if (/height|theme/.test(name)) return;
      this.link = this.now = this.asked = undefined;
      this.close();
      if (this.near) this.open();
    }

    address() {
      return this.getAttribute("src") ?? this.querySelector("a")?.href ?? "";
    }

    // A composed figure is as tall as its content, and has the post's background.
    isComposed() {
      const link = this.link ?? this.address().split("#")[1];
      return /[?&]figure\.(hide=|controls=|edits=3\.)/.test(link) && !/[?&](only=|picture=(?!live))/.test(link);
    }

    // A sandbox in Live has no poster, nor has a composed figure. Its frame runs by itself while it is in view.
    isSandbox() {
      return this.isComposed() || /^[^?]*-sandbox($|\?(?!.*picture=(?!live)))/.test(this.link ?? this.address().split("#")[1]);
    }

    reveals() {
      return this.hasAttribute("reveal") || /[?&](reveal=1|view=([^&]*,)?reveal)/.test(this.address().split("#")[1]);
    }

    // Neither a sandbox nor the answer to SQL waits to be played, and a poster would reveal the ending.
    hasPoster() {
      return !this.isSandbox() && !this.reveals() && !/^1\/sql($|\?)/.test(this.link ?? this.address().split("#")[1]);
    }

    resize() {
      // The height that the frame will report (src/ui/embedding/height.rs).
      this.toggleAttribute("composed", this.isComposed());
      if (this.isSandbox() && !this.isComposed()) this.style.setProperty("--run-height", this.clientWidth < 600 ? "700px" : "640px");
      const height = parseFloat(this.getAttribute("height"));
      this.style.height = height ? `${height}px` : "";
    }

    retheme() {
      // The colour of the post's text tells what is behind a composed figure, even if the post declares no scheme.
      const color = getComputedStyle(this).color;
      const [first, green] = color.match(/[\d.]+/g) ?? [];
      const isDark = color[0] === "r" ? +first + 2 * green > 384 : first > (color[0] === "l" ? 50 : 0.5);
      const given = this.getAttribute("theme");
      const theme = this.isComposed() && (given ?? "host") === "host" ? (isDark ? "dark" : "light") : given;
      this.style.colorScheme = theme === "host" ? "" : (theme ?? "light dark");
      const scheme = getComputedStyle(this).colorScheme;
      const host = scheme.includes("dark") && (dark.matches || !scheme.includes("light")) ? "dark" : "light";
      const wanted = theme === "host" ? host : (theme ?? "auto");
      if (wanted !== this.theme) this.post({ do: "theme", theme: (this.theme = wanted) });
    }

    // What says that the picture can be played, for eyes, keys and screen readers.
    button() {
      const button = document.createElement("button");
      const word = this.say("Play", "播放");
      button.type = "button";
      button.part = "play";
      button.ariaLabel = `${word}: ${this.alt()}`;
      button.append(document.createElement("span"), word);
      return button;
    }

    say(english, chinese) {
      return /^zh/i.test(this.lang || document.documentElement.lang) ? chinese : english;
    }

    // Says that the figure is "loading" or has "failed", unless a poster stands in for it that nobody has pressed.
    tell(state = this.state) {
      this.state = state;
      const told = this.asked || !this.hasPoster() ? state : "";
      if (told === this.told) return;
      this.told = told;
      this.notice.textContent = told && (told === "failed" ? this.say("The figure could not be loaded.", "图加载失败。") : this.say("Loading…", "正在加载…"));
      if (told !== "failed") return;
      const onclick = (event) => {
        event.stopPropagation();
        const orders = this.waiting ?? [];
        this.close((this.lost = false));
        this.open(true);
        this.waiting = orders;
      };
      this.notice.append(Object.assign(document.createElement("button"), { textContent: this.say("Retry", "重试"), onclick }));
    }

    alt() {
      return this.querySelector("img")?.alt || "Faultline";
    }

    // A press on the picture plays. One with a key held opens the page, and so does one that comes again before the run
    // is there, or when it cannot be had.
    handleEvent(event) {
      if (this.reveals() && !this.lost) return this.open(true);
      const leads = event.target !== this && (this.lost || (this.waiting && this.asked));
      if (this.shown || leads || event.ctrlKey || event.metaKey || event.shiftKey || event.defaultPrevented) return;
      event.preventDefault();
      this.byKey = !event.detail;
      this.play();
    }

    // The frame behind the picture. One too many takes the place of one out of view, or of the one used longest ago.
    open(wanted) {
      if (this.frame || (!wanted && this.lost)) return;
      if (live.length >= most) {
        const other = live.find((it) => !it.near) ?? (wanted && live[0]);
        if (!other) return;
        other.close();
      }
      live.push(this);
      const given = (name) => this.getAttribute(name);
      const [base, own = "1/"] = this.address().split("#");
      const link = this.link ?? own;
      const begins = /[?&]play=([^&-]+)/.exec(`${link}&play=${given("play")}`)?.[1];
      // A loaded link keeps these keys of the first, as it does in a frame that is already open.
      const kept = this.hasPoster() ? own.split(/[?&]/).filter((part) => /^(picture|only|readonly|lang|theme)\b/.test(part)) : [];
      const wants = ["embed=1", ...kept];
      if (this.hasPoster()) wants.push(`t=${/^\d/.test(begins) ? begins : "0us"}`);
      if (given("lang")) wants.push(`lang=${/^zh/i.test(given("lang")) ? "zh" : "en"}`);
      for (const key of ["view", "play"]) if (given(key)) wants.push(`${key}=${given(key)}`);
      if (this.hasAttribute("reveal")) wants.push("reveal=1");
      if (this.hasAttribute("readonly")) wants.push("readonly=1");
      // What the link says itself it may not be told twice.
      const fresh = wants.filter((want, at) => !new RegExp(`[?&]${want.split("=")[0]}\\b`).test([link, ...wants.slice(0, at)].join("&")));
      this.waiting = [];
      this.tell("loading");
      this.frame = Object.assign(document.createElement("iframe"), {
        src: `${base}#${link}${link.includes("?") ? "&" : "?"}${fresh.join("&")}`,
        title: this.alt(),
        name: given("name") ?? "",
        inert: true,
        // Until the frame answers, for a minute; a frame that loads anew is greeted anew.
        onload: () => {
          let left = 240;
          clearInterval(this.greeting);
          this.waiting ??= [];
          this.unanswered = 0;
          this.greeting = setInterval(() => {
            if (!left--) return this.close((this.lost = true));
            // The browser's error page does not answer at all.
            if (this.unanswered++ > 12) this.tell("failed");
            this.post({ ask: "status" });
            this.post({ do: "hello" });
          }, 250);
        },
      });
      this.root.append(this.frame);
    }

    close() {
      clearInterval(this.greeting);
      clearTimeout(this.again);
      this.frame?.remove();
      this.frame = this.waiting = undefined;
      this.playing = this.left = false;
      this.tell(this.lost ? "failed" : "");
      this.show(false);
      if (live.includes(this)) live.splice(live.indexOf(this), 1);
    }

    // The reader has either the frame or the picture.
    show(frame) {
      this.shown = frame;
      const hadFocus = this.byKey && this.matches(":focus-within");
      this.picture.inert = frame;
      this.sign.hidden = frame || this.isComposed();
      this.picture.hidden = (this.reveals() && !this.lost) || (frame && this.isComposed());
      if (!this.frame) return;
      this.frame.inert = !frame;
      this.frame.style.opacity = +frame;
      if (frame && hadFocus) this.frame.focus();
    }

    post(order) {
      this.frame?.contentWindow?.postMessage({ faultline: 1, ...order }, "*");
    }

    order(order) {
      clearTimeout(this.again);
      this.asked = true;
      this.left = this.lost = false;
      this.open(true);
      this.tell();
      live.push(...live.splice(live.indexOf(this), 1));
      if (this.waiting) return this.waiting.push(order);
      this.post(order);
      this.show(true);
    }

    hear({ faultline, event, ...detail }) {
      if (event === "ready") {
        if (!this.waiting) return;
        clearInterval(this.greeting);
        this.tell("");
        if (this.theme !== "auto") this.post({ do: "theme", theme: this.theme });
        if (this.now) this.post({ do: "return", link: this.now });
        if (this.now && this.running) this.post({ do: "play" });
        this.waiting.forEach((order) => this.post(order));
        this.waiting = undefined;
        if (this.asked || !this.hasPoster()) this.show(true);
        // The frame draws a poster that fits its size. Without controls, it is the host's to narrate and must not show the end.
        else if (!/[?&]only=/.test(this.frame.src)) {
          this.post({ do: "poster" });
          this.frame.style.opacity = 1;
        }
      } else if (this.waiting) return;
      else this.now = detail.link ?? this.now;
      if (event === "size") this.style.setProperty("--run-height", `${detail.height}px`);
      if (event === "step") {
        // A sandbox never ends, so it does not take turns with the others.
        this.running = detail.playing && this.isSandbox();
        const playing = detail.playing && !this.running;
        // Only one that begins pauses the others: they go on reporting until they have heard of it.
        if (playing && !this.playing) all.forEach((it) => it !== this && it.playing && it.pause());
        this.playing = playing;
        if (detail.ended) this.played = true;
        if (detail.ended && this.hasAttribute("loop") && !still.matches) this.again = setTimeout(() => this.play(), 1500);
        else if (detail.ended || this.left) all.forEach((it) => it.auto());
      }
      this.dispatchEvent(new CustomEvent(event, { detail, bubbles: true }));
    }

    auto() {
      if (this.seen && idle() && !this.reveals() && (this.left || (this.hasAttribute("autoplay") && !this.played && !this.asked && !still.matches)))
        this.play();
    }

    play({ from, to } = {}) {
      this.order({ do: "play", from, to });
    }
    pause() {
      clearTimeout(this.again);
      this.waiting ? this.waiting.push({ do: "pause" }) : this.post({ do: "pause" });
    }
    seek(to) {
      this.order({ do: "seek", to });
    }
    step(number) {
      this.order({ do: "step", number });
    }
    load(link) {
      this.link = link.replace(/#\?secret=.*/, "").split("#").pop();
      this.now = undefined;
      this.order({ do: "load", link: this.link });
    }
    // Elements with data-t send the pen there as they pass the middle of the window. Gives what ends it.
    follow(selector) {
      const middle = watch({ rootMargin: "-50% 0px" }, ({ isIntersecting, target }) => isIntersecting && this.seek(target.dataset.t));
      document.querySelectorAll(selector).forEach((it) => middle.observe(it));
      return () => middle.disconnect();
    }
  }

  addEventListener("message", ({ source, data }) => {
    for (const it of all) {
      if (!it.waiting || it.frame?.contentWindow !== source || data?.hasFailed === undefined) continue;
      it.unanswered = 0;
      it.tell(data.hasFailed ? "failed" : "loading");
    }
    if (data?.faultline !== 1 || !["ready", "step", "beat", "verdict", "edit", "size", "next"].includes(data.event)) return;
    // The frame's window says who is speaking. Its origin is another behind a redirect.
    all.forEach((it) => it.frame?.contentWindow === source && it.hear(data));
  });
  // A link of the post with the run's name as its target leads the run.
  document.addEventListener("click", (event) => {
    const link = event.target.closest?.("a[target]");
    const run = link?.hash && !event.defaultPrevented && [...all].find((it) => it.getAttribute("name") === link.target);
    if (!run) return;
    event.preventDefault();
    run.load(link.href);
  });
  dark.addEventListener("change", () => all.forEach((it) => it.retheme()));
  customElements.define("fault-line", FaultLine);
})();
