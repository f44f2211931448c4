package org.candour.web.cases.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FamilyContactCardTest {
  @ParameterizedTest
  @CsvSource({
    "declined, Last contact 16 Mar",
    "not-reached, Could not be reached",
    "not-attempted, Not contacted"
  })
  void counts_only_contact_that_happened(String outcome, String progress) {
    CasePageFixture fixture =
        CasePageFixture.withStep("kent", "family-told")
            .with(
                new FamilyEvent.RelativeAdded(
                    "relative-1", Map.of("name", new Value.Text("Bo Reed"))));
    fixture.reported(
        new ContactEvent.ContactMade(
            "review-1",
            "family-told",
            "relative-1",
            Map.of("outcome", new Value.Choice(outcome), "note", new Value.Text("A reason."))));
    ContactsView view = ContactsView.of(fixture.view(), fixture.caseFile(), List.of());

    assertThat(FamilyContactCard.of(view).orElseThrow().relatives())
        .extracting(FamilyContactCard.Relative::progress)
        .containsExactly(progress);
  }
}
