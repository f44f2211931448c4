package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.PrimaryRole;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Links to a case's protections")
class ProtectionLinksTest {
  private static final String LINK = "/access#protections";

  private static CasePageFixture withAddress(boolean hidden) {
    return CasePageFixture.rapidReview()
        .with(
            new FamilyEvent.RelativeAdded(
                "relative-1",
                Map.of(
                    "name", new Value.Text("Ann Reed"),
                    "address", new Value.Text("4 Mill Lane"),
                    "hide-address", new Value.YesNo(hidden))),
            note("She is staying at 4 Mill Lane."),
            note("The school has replied."));
  }

  private static NoteEvent note(String text) {
    return new NoteEvent.CaseNoteAdded(Map.of("note-text", new Value.Text(text)));
  }

  private static String overview(CaseView view) {
    return TestPageRenderer.page(
        "cases/case.vm", CaseHeader.page(view.caller(), "Case"), CaseOverviewTest.page(view, null));
  }

  @Test
  void are_shown_only_to_the_business_unit_and_only_if_text_is_withheld() {
    CasePageFixture hidden = withAddress(true);

    assertThat(overview(hidden.view())).contains(LINK + "\">See the protections");
    assertThat(overview(hidden.view(hidden.caller(PrimaryRole.SCRUTINEER))))
        .doesNotContain(LINK + "\">See the protections");
    assertThat(overview(withAddress(false).view())).doesNotContain(LINK + "\">See the protections");
  }

  @Test
  void mark_only_the_entries_that_others_cannot_read_in_full() {
    CaseView view = withAddress(true).view();
    ProtectionLinks links = ProtectionLinks.of(view);
    long last = view.history().size();

    assertThat(links.ofEntry(last - 1)).endsWith(LINK);
    assertThat(links.ofEntry(last)).isEmpty();
  }
}
