package org.candour.web.assurance.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.candour.web.PageEvents.stepDone;
import static org.candour.web.TestPageRenderer.flowOf;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.audit.AuditFields;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.Test;

class AuditSendingTest {
  private static final AgencyEvent NAMED =
      new AgencyEvent.AgenciesNamed("review-1", Set.of("probation"));

  private static CasePageFixture auditWithSubject(String partnership) {
    return CasePageFixture.matters()
        .filter(
            fixture ->
                fixture.framework.partnership().value().equals(partnership)
                    && fixture.type.id().equals("multi-agency-audit"))
        .findFirst()
        .orElseThrow()
        .with(
            new AuditEvent.AuditSubjectRecorded(
                "review-1", "subject-1", Map.of(AuditFields.NAME, new Value.Text("Sam Reed"))));
  }

  @Test
  void no_agency_can_be_named_before_the_audit_is_agreed() {
    CasePageFixture fixture = auditWithSubject("mk-together");

    assertThatIllegalArgumentException().isThrownBy(() -> fixture.with(NAMED));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> fixture.reported(NAMED))
        .withMessageContaining("Place in the audit programme");
  }

  @Test
  void the_page_says_what_sending_waits_for() {
    CaseView view = auditWithSubject("mk-together").view();
    AuditPage page =
        AuditPage.of(
            new AuditView(
                view,
                view.assessment().matter().orElseThrow(),
                AuditView.auditIn(view).orElseThrow(),
                true,
                List.of(),
                true),
            "");

    assertThat(page.missing()).singleElement().asString().contains("Place in the audit programme");
    assertThat(page.requestUrl()).isEmpty();
  }

  @Test
  void a_named_agency_sees_no_subject_until_the_audit_is_sent() {
    CasePageFixture fixture = auditWithSubject("dudley").with(NAMED);
    PersonId contact = fixture.contactFor("probation");
    assertThat(fixture.seenBy(contact).history().toString()).doesNotContain("Sam Reed");

    fixture.with(stepDone("review-1", "sent"));
    assertThat(fixture.seenBy(contact).history().toString()).contains("Sam Reed");
  }

  @Test
  void the_questions_form_starts_with_the_stored_questions() {
    CaseView matter = auditWithSubject("dudley").view();
    AuditView view =
        new AuditView(
            matter,
            matter.assessment().matter().orElseThrow(),
            AuditView.auditIn(matter).orElseThrow(),
            true,
            List.of(),
            true);
    FormFlow page =
        flowOf(
            "audit/questions.vm",
            AuditQuestionsPage.of(view, List.of(new Option("A-1", "Earlier"))));
    FormFlow flow = page.controls(AuditQuestionsPage.controls(view));
    FormData stored = AuditQuestionsPage.withStored(view, FormData.empty());

    assertThat(TestPageRenderer.html(flow.show(stored)))
        .contains("name=\"text-new.1\"", "<option value=\"GRADED\" selected>", "improved outcomes");
    assertThat(TestPageRenderer.submitted(flow, stored.with("position-new.1", "x")))
        .contains("href=\"#position-new.1\"");
  }
}
