package org.candour.web.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A URL")
class UrlsTest {
  @Test
  void is_a_redirect_target_if_it_is_a_plain_local_path() {
    assertTrue(Urls.isLocalPath("/"));
    assertTrue(Urls.isLocalPath("/p/some-place/cases/SP-2026-0001"));
  }

  @Test
  void is_never_a_redirect_target_if_it_is_external() {
    assertFalse(Urls.isLocalPath("//elsewhere.example"));
    assertFalse(Urls.isLocalPath("https://elsewhere.example"));
    assertFalse(Urls.isLocalPath("/\\elsewhere.example"));
    assertFalse(Urls.isLocalPath("javascript:alert(1)"));
    assertFalse(Urls.isLocalPath(""));
  }

  @Test
  void encodes_its_segments() {
    assertEquals("/p/a%2Fb%20c", Urls.of("p", "a/b c"));
  }
}
