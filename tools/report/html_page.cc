#include "tools/report/html_page.h"

#include "sim/base/utf8.h"
#include "sim/run/engine_version.h"

namespace ordain::report {
namespace {

constexpr const char* kHead = R"(<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,"><meta name="ordain-engine" content=")";

constexpr const char* kStyle = R"(</title><style>
:root{color-scheme:light;--gap:24px;
--bg:#fbfbfa;--surface:#fff;--sunken:#f3f3f0;--line:#e5e5e0;--line-2:#c9c9c2;
--ink:#1a1b1d;--ink-2:#565a61;--ink-3:#6d7178;--fault:#c02f1d;--good:#1b7249;--on:#fff;
--t0:#6d7178;--t1:#2f62b5;--t2:#0d766b;--t3:#93600a;--t4:#7549ad;--t5:#a93873;--t6:#4b6f22}
:root[data-theme=dark]{color-scheme:dark;
--bg:#131416;--surface:#1a1b1e;--sunken:#202225;--line:#2a2c30;--line-2:#44474d;
--ink:#ececea;--ink-2:#a9adb4;--ink-3:#8e939b;--fault:#f2846f;--good:#6cc596;--on:#131416;
--t0:#8e939b;--t1:#86aef2;--t2:#57c3b4;--t3:#dfae5a;--t4:#b99bec;--t5:#ec8cba;--t6:#a0c66f}
*{box-sizing:border-box;margin:0}
body{background:var(--bg);color:var(--ink);font:14px/20px system-ui,-apple-system,"Segoe UI",Roboto,
"Helvetica Neue",sans-serif;font-feature-settings:"tnum";-webkit-font-smoothing:antialiased}
button{font:inherit;color:inherit;background:none;border:0;cursor:pointer}
:focus-visible{outline:2px solid var(--ink);outline-offset:2px;border-radius:6px}
header{height:56px;display:flex;align-items:center;gap:16px;padding:0 var(--gap);
border-bottom:1px solid var(--line)}
.mark{font-size:15px;font-weight:650;display:flex;align-items:center;gap:9px}
.file{color:var(--ink-2);overflow:hidden;text-overflow:ellipsis;white-space:nowrap}
#theme{margin-left:auto;width:32px;height:32px;border-radius:7px;color:var(--ink-2);flex:none;
display:grid;place-items:center}
#theme:hover{background:var(--sunken)}
main{padding:26px var(--gap) 40px}
.tag{font-size:13px;font-weight:600;display:flex;gap:7px;align-items:center;margin-bottom:6px}
.bad{color:var(--fault)}.good{color:var(--good)}.unsure{color:var(--ink-2)}
h1{font-size:25px;line-height:32px;font-weight:580;letter-spacing:-.016em;text-wrap:balance}
h1,.why,li,.edge{overflow-wrap:anywhere}
h2{font-size:15px;line-height:22px;font-weight:600;margin:32px 0 8px}
.why{font-size:15px;line-height:22px;color:var(--ink-2);margin-top:8px;max-width:96ch;
text-wrap:pretty}
.say{white-space:pre-line}
.rows{margin-top:12px}.row{display:flex;gap:12px;padding:2px 0;max-width:130ch}
.row i{flex:none;min-width:11ch;font-style:normal;color:var(--ink-2)}
.row span{min-width:0;white-space:pre-wrap;overflow-wrap:anywhere}
.warning{margin-top:8px;max-width:130ch;white-space:pre-line;overflow-wrap:anywhere}
.warning b{color:var(--t3)}
.table{overflow-x:auto;margin:12px 0}.table table{border-collapse:collapse}
.table :is(th,td){padding:5px 0 5px 22px;text-align:right;border-bottom:1px solid var(--line)}
.table td{white-space:pre}.table th{font-weight:600;vertical-align:bottom}
.table :is(th,td):first-child{padding-left:0;text-align:left}
.key{display:flex;flex-wrap:wrap;gap:6px 18px;font-size:12px;line-height:16px;color:var(--ink-2);
margin-top:14px}
.key span{display:inline-flex;align-items:center;gap:6px}
.act{height:32px;padding:0 12px;border-radius:7px;border:1px solid var(--line-2);
background:var(--surface);font-size:13px;margin-top:16px}
.act:hover{border-color:var(--ink-3)}
.lanes{display:flex;overflow-x:auto;margin:16px calc(-1*var(--gap)) 0;padding:0 var(--gap);
border-top:1px solid var(--line);border-bottom:1px solid var(--line)}
.lanes svg{display:block;flex:none}.lanes svg text{font-size:13px;font-weight:600;fill:var(--ink)}
.lanes .label{paint-order:stroke;stroke:var(--bg);stroke-width:4px;stroke-linejoin:round}
.names{position:sticky;left:calc(-1*var(--gap));z-index:1;background:var(--bg);flex:none;
margin-left:calc(-1*var(--gap));padding:0 12px 0 var(--gap);font-size:13px;font-weight:620}
.names div{display:flex;align-items:center;white-space:nowrap}
.box{cursor:default}.box:focus{outline:none}.box:focus .body,.box:hover .body{stroke:var(--ink);
stroke-width:2.4}
#detail{min-height:48px;padding-top:12px;color:var(--ink-2);white-space:pre-line;
overflow-wrap:anywhere}
.levels{display:flex;flex-wrap:wrap;gap:6px;margin-top:16px;list-style:none;padding:0}
.levels li{border:1px solid var(--line-2);border-radius:7px;padding:5px 10px;font-size:13px;
display:flex;gap:7px;align-items:center}
.levels .bad{border-color:var(--fault)}
.ring{list-style:none;position:relative;padding:0 0 0 30px;margin-top:14px;max-width:110ch}
.ring::before{content:"";position:absolute;left:6px;top:20px;bottom:14px;width:24px;
border:2px solid var(--ink);border-right:0;border-radius:10px 0 0 10px}
.ring::after{content:"";position:absolute;left:22px;top:15px;border:6px solid transparent;
border-left:8px solid var(--ink);border-right:0}
.txn{display:flex;flex-wrap:wrap;gap:6px;align-items:center;border:1.8px solid var(--ink);
border-radius:8px;padding:8px 10px;background:var(--surface)}
.txn b{margin-right:4px}.txn i{font-style:normal;color:var(--ink-3);font-size:12px}
.op{border-radius:6px;padding:2px 7px;font-size:13px;font-weight:600;border:1.8px solid;
overflow-wrap:anywhere}
.edge{padding:8px 0 8px 34px;color:var(--ink-2);position:relative}
.edge::before{content:"";position:absolute;left:14px;top:0;bottom:5px;
border-left:2px solid var(--ink)}
.edge::after{content:"";position:absolute;left:9px;bottom:0;border:6px solid transparent;
border-top:8px solid var(--ink);border-bottom:0}
.ring li:last-child .edge{padding-left:12px}.ring li:last-child .edge::before,
.ring li:last-child .edge::after{display:none}
.edge b{color:var(--ink)}
details{margin-top:24px}summary{cursor:pointer;font-weight:600}details ol{padding-left:3.4em;
margin-top:8px}
@media(max-width:760px){:root{--gap:16px}header{height:52px}main{padding-top:14px}
h1{font-size:20px;line-height:26px}.why{font-size:14px;line-height:20px}.act{height:44px}}
</style></head><body>
<header><span class="mark"><svg width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">
<path d="M2 5h16M2 15h16M5 5l8 10" fill="none" stroke="currentColor" stroke-width="1.6"/>
<circle cx="5" cy="5" r="2.4" fill="currentColor"/>
<circle cx="13" cy="15" r="2.4" fill="currentColor"/></svg>Ordain</span>
<span class="file">)";

constexpr const char* kMain = R"(</span>
<button id="theme" aria-label="Switch theme"><svg width="16" height="16" viewBox="0 0 16 16">
<circle cx="8" cy="8" r="6.2" fill="none" stroke="currentColor" stroke-width="1.5"/>
<path d="M8 2a6 6 0 0 1 0 12z" fill="currentColor"/></svg></button></header>
<main>
)";

constexpr const char* kEnd = R"(</main>
<script>
'use strict';
const root = document.documentElement, asked = new URLSearchParams(location.hash.slice(1));
root.dataset.theme = asked.get('theme') ??
  (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
document.getElementById('theme').onclick = () => {
  root.dataset.theme = root.dataset.theme === 'dark' ? 'light' : 'dark';
};
const detail = document.getElementById('detail'), lanes = document.querySelector('.lanes');
const show = box => { detail.textContent = box.querySelector('title').textContent; };
for (const box of document.querySelectorAll('.box')) {
  box.addEventListener('pointerenter', () => show(box));
  box.addEventListener('focus', () => show(box));
}
const first = document.querySelector('.fails');
const jump = () => {
  if (!first) return;
  const box = first.getBoundingClientRect(), view = lanes.getBoundingClientRect();
  lanes.scrollLeft += box.left + box.width / 2 - view.left - view.width * 0.6;
  show(first);
};
document.getElementById('jump')?.addEventListener('click', () => { jump(); first.focus(); });
jump();
</script></body></html>
)";

}  // namespace

std::string html(std::string_view text) {
  constexpr char32_t kControlPictures = 0x2400;
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const Utf8Character next = first_character(text);
    text.remove_prefix(next.size);
    const char32_t c = next.code;
    if (c == '&' || c == '"' || c == '<' || c == '>') {
      out += c == '&' ? "&amp;" : c == '"' ? "&quot;" : c == '<' ? "&lt;" : "&gt;";
    } else if (c < ' ' && c != '\n' && c != '\t') {
      append_utf8(out, kControlPictures + c);
    } else {
      const bool reorders = (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
      const bool is_invalid = (c >= 0x7f && c < 0xa0) || c == 0xfffe || c == 0xffff;
      append_utf8(out, reorders || is_invalid ? kReplacementCharacter : c);
    }
  }
  return out;
}

std::string html_page(std::string_view title, const std::string& body) {
  return kHead + std::string(kEngineVersion) + "\"><title>" + html(title) + kStyle + html(title) +
         kMain + body + kEnd;
}

std::string hue(uint32_t n) {
  return "var(--t" + std::to_string(n == 0 ? 0 : (n - 1) % 6 + 1) + ")";
}

std::string legend_box(std::string_view style, std::string_view words) {
  return "<span><svg width=\"22\" height=\"14\" aria-hidden=\"true\"><rect x=\"2\" y=\"2\" "
         "width=\"18\" height=\"10\" rx=\"3\" fill=\"none\" stroke-width=\"1.6\" style=\"" +
         html(style) + "\"/></svg>" + html(words) + "</span>";
}

}  // namespace ordain::report
