package org.candour.web.people.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;

import org.junit.jupiter.api.Test;

class SandboxLaunchPageTest {
  private static String page(boolean closing) {
    return rendered(
        "sandbox/outside.vm",
        new SandboxLaunchPage(
            "/p/x/sandbox", "/p/x-sandbox/work", "version 1", false, "", "", true, closing));
  }

  @Test
  void asks_before_it_erases_the_practice_area() {
    assertThat(page(false)).contains("value=\"close\"").doesNotContain("value=\"erase\"");
    assertThat(page(true))
        .contains("a colleague may be using it", "value=\"erase\"", "Keep the practice area");
  }
}
