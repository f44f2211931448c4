package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.RestrictableReturn;
import org.candour.application.SearchScenario;
import org.candour.application.records.subjectaccess.PersonQuery;
import org.candour.application.records.subjectaccess.RecordId;
import org.candour.application.records.subjectaccess.Selection;
import org.candour.application.records.subjectaccess.SubjectAccessService;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.assessment.RestrictedContent;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A report's quotation of a restricted answer, in a subject access request")
class RedactedQuotationTest {
  @Test
  void is_labelled_in_the_full_bundle_and_left_out_of_the_redacted_copy(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    ReportFixture report =
        new ReportFixture(
            decided,
            ReportFixture.policy(PathwayFixtures.withRestrictableReturns(), List.of("summary")));
    RestrictableReturn council =
        new RestrictableReturn(decided.at(), report.framework(), decided.reference()).send();
    PanelFixture.done(
        report.save("manager", "analysis", "We heard from them. " + RestrictableReturn.SECRET, 0));
    council.restrict("intelligence");
    Selection whole =
        new Selection(
            new PersonQuery(List.of("Jo Li"), Optional.empty()),
            Map.of(new RecordId(RecordId.Kind.CASE, decided.reference()), Selection.Scope.WHOLE),
            Set.of());
    SearchScenario at = new SearchScenario(decided.at(), decided.reference(), decided.meeting());
    SubjectAccessService service = council.casework().subjectAccess();

    assertThat(
            service
                .bundle(at.manager(), whole, at.attachments())
                .orElseThrow()
                .documents()
                .toString())
        .contains(RestrictedContent.LABEL + ", text=We heard");
    assertThat(
            service
                .redactedCopy(at.manager(), whole, List.of())
                .orElseThrow()
                .documents()
                .toString())
        .contains("We heard from them.")
        .doesNotContain("neighbour", "fears");
  }
}
