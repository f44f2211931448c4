package org.candour.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The public URL of the service")
class PublicUrlTest {
  @Test
  void uses_https_and_builds_other_urls() {
    PublicUrl address = of("https://Candour.example.org/");
    assertTrue(address.isHttps());
    assertEquals(
        Optional.of(URI.create("https://candour.example.org/a/b")), address.resolve("/a/b"));
  }

  @Test
  void restricts_cookies_to_its_host_and_to_https() {
    PublicUrl address = of("https://candour.example.org:8443");
    assertEquals("__Host-candour", address.cookieName("candour"));
    assertEquals("; Path=/; HttpOnly; SameSite=Lax; Secure", address.cookieAttributes("Lax"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://localhost:8080", "http://127.0.0.1:1", "http://[::1]:8080/"})
  void may_use_http_on_localhost_only(String text) {
    PublicUrl address = of(text);
    assertFalse(address.isHttps());
    assertEquals("candour", address.cookieName("candour"));
    assertFalse(address.cookieAttributes("Lax").contains("Secure"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://candour.example.org",
        "http://localhost.example.org",
        "candour.example.org",
        "https://",
        "https://candour.example.org/app",
        "https://candour.example.org?x",
        "https://a@candour.example.org",
        "https://candour.example.org\r\nX: y",
        "ftp://candour.example.org",
        "javascript:alert(1)"
      })
  void is_rejected_if_it_uses_http_has_extra_parts_or_is_malformed(String text) {
    String message = assertThrows(IllegalArgumentException.class, () -> of(text)).getMessage();
    assertTrue(message.contains(PublicUrl.SETTING), message);
  }

  @Test
  void is_absent_without_the_setting() {
    PublicUrl none = PublicUrl.of(Optional.empty());
    assertFalse(none.isHttps());
    assertEquals(Optional.empty(), none.resolve("/"));
  }

  private static PublicUrl of(String text) {
    return PublicUrl.of(Optional.of(text));
  }
}
