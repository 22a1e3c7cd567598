import { useEffect, useRef, useState } from 'react';

/** How long a tap or the keyboard holds a list, and a resting mouse holds a monitored one. */
const REST_MS = 10_000;
/** A mouse that has not moved for this long is parked, as on a wall display. */
const PARKED_MS = 60_000;

export interface Hold {
  readonly isHeld: boolean;
  /** The key of the row that the user is pointing at. */
  readonly pointedKey: () => string | undefined;
  /** Ends the hold until the user's next movement. */
  readonly release: () => void;
}

/** Tracks whether the user may be about to act on a row of `list`, and then keeps that row in place. */
export function useHold(list: HTMLElement | null, isMonitored: boolean): Hold {
  const [isHeld, setHeld] = useState(false);
  const pointed = useRef<{ key?: string | undefined; activeAtMs: number }>({
    activeAtMs: -Infinity,
  });
  useEffect(() => {
    if (list === null) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    let timer: number | undefined;
    let hasMouse = false;
    const engage = (event: Event): void => {
      const target = event.target as Element;
      if (event.type === 'focusin' && !target.matches(':focus-visible')) return;
      if (event instanceof PointerEvent) hasMouse = event.pointerType === 'mouse';
      pointed.current.key = target.closest<HTMLElement>('[data-key]')?.dataset['key'];
      // `pointerover` also fires when the page changes under a resting mouse.
      if (event.type !== 'pointerover') pointed.current.activeAtMs = performance.now();
      else if (isMonitored) return;
      setHeld(true);
      window.clearTimeout(timer);
      if (isMonitored || !hasMouse) timer = window.setTimeout(() => setHeld(false), REST_MS);
    };
    const leave = ({ pointerType }: PointerEvent): void => {
      if (pointerType !== 'mouse') return;
      hasMouse = false;
      pointed.current.key = undefined;
      setHeld(false);
    };
    for (const type of ['pointerover', 'pointermove', 'pointerdown', 'focusin'])
      list.addEventListener(type, engage, { signal });
    list.addEventListener('pointerleave', leave, { signal });
    return () => {
      controller.abort();
      window.clearTimeout(timer);
      setHeld(false);
    };
  }, [list, isMonitored]);
  useEffect(
    () => (isHeld && list !== null ? pinRow(list, () => pointed.current.key) : undefined),
    [list, isHeld],
  );
  return {
    isHeld,
    pointedKey: () =>
      performance.now() - pointed.current.activeAtMs < PARKED_MS ? pointed.current.key : undefined,
    release: () => setHeld(false),
  };
}

/** Offsets changes of height above a row, such as a new note or a banner. Returns a function that ends this. */
function pinRow(list: HTMLElement, keyOf: () => string | undefined): () => void {
  const scroller = list.closest<HTMLElement>('.list-scroll, .main') ?? list;
  let last: { row: Element; top: number; scrollTop: number } | undefined;
  let gap = 0;
  const settle = (): void => {
    const row = list.querySelector(`[data-key="${CSS.escape(keyOf() ?? '')}"]`);
    const topOf = (): number => row?.getBoundingClientRect().top ?? 0;
    const { scrollTop, scrollHeight, clientHeight } = scroller;
    // After the user has scrolled, the row is where it belongs. A page that shrinks scrolls up to its new end instead.
    const scrolled = scrollTop - (last?.scrollTop ?? 0);
    const isClamped = scrolled < 0 && scrollTop + clientHeight >= scrollHeight - 1;
    const moved = last?.row === row && (scrolled === 0 || isClamped) ? topOf() - last.top : 0;
    if (Math.abs(moved) >= 1) {
      const wanted = scrollTop + moved;
      if (wanted > scrollHeight - clientHeight) scroller.classList.add('has-slack');
      if (wanted < 0) list.style.marginTop = `${(gap -= wanted)}px`;
      scroller.scrollTo({ top: wanted, behavior: 'instant' });
    }
    last = row === null ? undefined : { row, top: topOf(), scrollTop: scroller.scrollTop };
  };
  const controller = new AbortController();
  const observer = new ResizeObserver(settle);
  for (const element of [list, scroller, ...scroller.children]) observer.observe(element);
  // The browser can report that the pointer has left before it reports the resize. A virtual list offsets its own changes.
  const mutations = new MutationObserver((records) => {
    if (records.some(({ target }) => !(target as Element).closest('.list-scroll'))) settle();
  });
  mutations.observe(document.body, { childList: true, subtree: true });
  scroller.style.overflowAnchor = 'none';
  for (const type of ['scroll', 'pointerover', 'focusin'])
    scroller.addEventListener(type, settle, { signal: controller.signal });
  return () => {
    controller.abort();
    observer.disconnect();
    mutations.disconnect();
    scroller.style.overflowAnchor = '';
    scroller.classList.remove('has-slack');
    list.style.marginTop = '';
  };
}
