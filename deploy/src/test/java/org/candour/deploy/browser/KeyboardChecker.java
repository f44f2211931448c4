package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;

/** Tabs through a page to find controls that a keyboard user cannot reach or see in focus. */
final class KeyboardChecker {
  /** Lists the visible controls and watches the focus. A group of radio buttons is one stop. */
  private static final String WATCH =
      """
      () => {
        const selector = 'a[href], button, summary, select, textarea, input, [role=button]';
        const stop = e => e.type === 'radio' ? e.form.querySelector(
            `input[type=radio][name="${e.name}"]:enabled`) : e;
        const controls = [...document.querySelectorAll(selector)].filter(e =>
            e.checkVisibility({visibilityProperty: true}) && !e.disabled
                && !e.closest('[aria-hidden=true]'));
        const unreached = new Set(controls.map(stop));
        const unmarked = new Set();
        document.addEventListener('focusin', ({target}) => {
          unreached.delete(stop(target));
          const styles = [getComputedStyle(target),
              ...[...target.labels ?? []].map(label => getComputedStyle(label, '::before'))];
          if (styles.every(s => s.outlineStyle === 'none' && s.boxShadow === 'none')) {
            unmarked.add(target);
          }
        });
        window.keyboardCheck = {unreached, unmarked};
        return unreached.size;
      }
      """;

  private static final String FAULTS =
      """
      () => [
        ...[...keyboardCheck.unreached].map(e => 'Not reached: ' + e.outerHTML.slice(0, 200)),
        ...[...keyboardCheck.unmarked].map(e => 'No visible focus: ' + e.outerHTML.slice(0, 200))
      ].join('\\n')
      """;

  /** Allows for stops that are not controls, such as a table that scrolls. */
  private static final int OTHER_STOPS = 10;

  private KeyboardChecker() {}

  /** Fails with every such control. The page must have JavaScript enabled. */
  static void assertOperable(Page page) {
    int stops = ((Number) page.evaluate(WATCH)).intValue();
    for (int pressed = 0; pressed < stops + OTHER_STOPS; pressed++) {
      page.keyboard().press("Tab");
    }
    assertThat((String) page.evaluate(FAULTS)).as(page.url()).isEmpty();
  }
}
