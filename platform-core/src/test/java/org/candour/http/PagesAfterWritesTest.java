package org.candour.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PagesAfterWritesTest {
  @Test
  void each_write_admits_its_own_user_to_its_own_page_once() {
    PagesAfterWrites pages = new PagesAfterWrites();
    pages.expect("ann", "/p/north/work");
    pages.expect("ann", "/p/north/work");

    assertThat(pages.claim("bob", "/p/north/work")).isFalse();
    assertThat(pages.claim("ann", "/p/north/cases")).isFalse();
    assertThat(pages.claim("ann", "/p/north/work")).isTrue();
    assertThat(pages.claim("ann", "/p/north/work")).isTrue();
    assertThat(pages.claim("ann", "/p/north/work")).isFalse();
  }
}
