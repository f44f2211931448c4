package org.candour.web.cases.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;

class DeclarationLinksTest {
  @Test
  void lead_back_only_to_a_page_of_the_same_partnership() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    Caller caller = scenes.caller();
    String home = "/p/" + caller.user().partnership().value();
    assertThat(DeclarationLinks.returnPath(caller, home + "/meetings/panel/01k/packs/1"))
        .isPresent();
    assertThat(
            List.of(
                "",
                "https://example.org" + home + "/work",
                "//example.org",
                "/p/other/work",
                home + "/../other",
                home + "//work"))
        .allSatisfy(next -> assertThat(DeclarationLinks.returnPath(caller, next)).isEmpty());
  }
}
