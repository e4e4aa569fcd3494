// Light or dark, as the reader's system says until the reader says otherwise. Canvases need colours as
// values: `palette` has those of tokens.css.
import {kNames, type Palette, toneName} from '../draw/palette';

export const toneVar = (tone: number) => `var(--${toneName(tone)})`;

class Theme {
  dark = $state(false);
  palette = $state.raw<Palette>({} as Palette);

  start(asked: string | null): void {
    const kept = asked ?? read(), system = matchMedia('(prefers-color-scheme: dark)');
    this.use(kept ? kept === 'dark' : system.matches);
    system.addEventListener('change', () => read() ?? this.use(system.matches));
  }
  toggle(): void {
    this.use(!this.dark);
    try {
      localStorage.setItem('ordain-theme', this.dark ? 'dark' : 'light');
    } catch { /* a page from disk may not keep anything */ }
  }
  private use(dark: boolean): void {
    this.dark = dark;
    document.documentElement.dataset.theme = dark ? 'dark' : 'light';
    const style = getComputedStyle(document.documentElement);
    const values = kNames.map(name => [name, style.getPropertyValue(`--${name}`).trim()]);
    this.palette = Object.fromEntries(values) as Palette;
  }
}

function read(): string | null {
  try {
    return localStorage.getItem('ordain-theme');
  } catch {
    return null;
  }
}

export const theme = new Theme();
