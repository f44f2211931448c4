package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads each role's main pages on a desktop and on a phone, and changes nothing. */
@Tag("long")
@DisplayName("The layout")
class LayoutIT extends AbstractPageSweep {
  @ParameterizedTest
  @CsvSource({
    "mk-together, Grace Adeyemi",
    "mk-together, Imran Qureshi",
    "mk-together, Owen Pritchard",
    "mk-together, Miriam Aldous",
    "stockport, Judith Mayer"
  })
  void is_sound_on_each_page_of_the_menu(String partnership, String person) {
    signedIn(partnership, person);

    checkLayoutOf(addressesIn("#main-menu"));
  }

  @ParameterizedTest
  @CsvSource({"Kayla Brennan", "Raymond Tolley"})
  void is_sound_on_each_tab_of_a_case(String subject) {
    page.navigate(demoCase(signedIn("mk-together", "Grace Adeyemi"), subject));

    checkLayoutOf(addressesIn("#case-tabs"));
  }

  @Test
  void is_sound_on_the_other_pages_that_the_business_unit_uses_most() {
    signedIn("mk-together", "Grace Adeyemi");

    checkLayoutOf(
        List.of("/p/mk-together/people", "/p/mk-together/waiting", "/p/mk-together/refer"));
  }

  @Test
  void is_sound_for_an_agency_contact_and_for_the_public() {
    checkLayoutOf(List.of("/sign-in", "/public/mk-together", "/help"));
    signedIn("kent", "Joanna Reeve");

    checkLayoutOf(List.of(page.url()));
  }

  @Test
  void has_each_kind_of_fault_reported() {
    page.setContent(
        """
        <main>
          <h1>People</h1>
          <button style="height: 44px">Send again</button>
          <button style="height: 44px; margin-left: -20px">Withdraw</button>
          <div class="cd-card">Invited</div><div class="cd-card">Current</div>
          <p style="width: 600px"><a href="/">Small</a></p>
          <h2>Agencies</h2>
        </main>
        """);

    assertThat(String.join("\n", LayoutChecker.faults(page)))
        .contains(
            "At 1280 pixels, button \"Send again\" overlaps button \"Withdraw\"",
            "At 1280 pixels, the card div \"Invited\" touches div \"Current\"",
            "At 1280 pixels, h2 \"Agencies\" is a heading over nothing",
            "At 390 pixels, the page scrolls sideways",
            "At 390 pixels, a \"Small\" is only")
        .doesNotContain("h1", "At 1280 pixels, the page", "At 1280 pixels, a ");
  }

  private List<String> addressesIn(String list) {
    return page.locator(list + " a").all().stream().map(link -> link.getAttribute("href")).toList();
  }

  private void checkLayoutOf(List<String> addresses) {
    assertThat(addresses).isNotEmpty();
    for (String address : addresses) {
      assertThat(page.navigate(address).status()).as(address).isEqualTo(200);
      softly.assertThat(LayoutChecker.faults(page)).as(address).isEmpty();
    }
  }
}
