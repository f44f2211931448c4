package org.candour.domain.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebAddressTest {
  private static final Field LINK =
      new Field("link", "Link", Optional.empty(), FieldKind.WEB_ADDRESS, List.of(), false);

  @ParameterizedTest
  @ValueSource(strings = {"https://example.org", "HTTPS://www.example.org/a%20b.pdf?year=2026#top"})
  void accepts_an_https_address(String address) {
    assertThat(LINK.validate(new Value.Text(address))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://example.org",
        "www.example.org",
        "javascript:void(0)",
        "https://",
        "https://intranet/page",
        "https://user:secret@example.org",
        "https://example.org/two words"
      })
  void refuses_anything_else(String address) {
    assertThat(LINK.validate(new Value.Text(address)).orElseThrow().message()).contains("https://");
  }
}
