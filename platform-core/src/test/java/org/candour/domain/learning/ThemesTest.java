package org.candour.domain.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Reason;
import org.junit.jupiter.api.Test;

class ThemesTest {
  private static final Theme COUNTY_LINES =
      new Theme("county-lines", "County lines", false, false, Optional.of("exploitation"));

  @Test
  void a_renamed_theme_keeps_its_records() {
    Themes themes =
        Themes.of(
            List.of(),
            List.of(new Theme("discharge", "Leaving hospital", false, false, Optional.empty())));
    assertThat(themes.names(List.of("discharge"))).containsExactly("Leaving hospital");
    assertThat(themes.all()).hasSameSizeAs(Themes.DEFAULT.all());
  }

  @Test
  void a_theme_that_was_dropped_is_retired_and_stays_on_what_has_it() {
    Themes themes = Themes.of(List.of(COUNTY_LINES), List.of());
    List<String> chosen = List.of(COUNTY_LINES.id());
    assertThat(themes.validate(chosen, List.of()))
        .extracting(Reason::message)
        .containsExactly("The theme “County lines” has been retired.");
    assertThat(themes.validate(chosen, chosen)).isEmpty();
    assertThat(themes.offered(List.of())).isEqualTo(Themes.DEFAULT.all());
    assertThat(themes.includes(chosen, "exploitation")).isTrue();
  }
}
