package org.candour.web.cases.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.ReviewEvent;
import org.candour.web.CasePageFixture;
import org.candour.web.cases.history.EntryController.EntryPage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The page of one entry")
class EntryPageTest {
  private static long referral(CaseView view) {
    return view.history().stream()
        .filter(entry -> entry.event() instanceof ReviewEvent.ReviewOpened)
        .findFirst()
        .orElseThrow()
        .sequence();
  }

  @Test
  void shows_the_referral_alone_with_the_link_to_correct_it() {
    CasePageFixture scene = CasePageFixture.rapidReview();
    CaseView view = scene.advance().view();
    EntryPage page = EntryPage.of(view, referral(view)).orElseThrow();

    assertThat(rendered("cases/entry.vm", page))
        .contains("Referred: " + scene.type.name(), "/history/" + referral(view) + "/correct")
        .containsOnlyOnce("cd-flow cd-flow--tight cd-code");
  }

  @Test
  void does_not_exist_for_an_entry_that_the_reader_cannot_see() {
    CasePageFixture scene = CasePageFixture.any().advance();
    CaseView outsiders = scene.seenFrom("no-such-seat");
    List<Long> hidden = new ArrayList<>();
    scene.view().history().forEach(entry -> hidden.add(entry.sequence()));
    outsiders.history().forEach(entry -> hidden.remove(Long.valueOf(entry.sequence())));

    assertThat(hidden)
        .isNotEmpty()
        .allMatch(sequence -> EntryPage.of(outsiders, sequence).isEmpty());
  }
}
