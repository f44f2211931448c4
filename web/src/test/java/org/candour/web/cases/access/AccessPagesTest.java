package org.candour.web.cases.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.flowOf;
import static org.candour.web.TestPageRenderer.formData;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.access.AccessView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.request.Caller;
import org.candour.domain.journal.AccessEvent.AccessDecisionApproved;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.access.AccessDecision;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The case access pages")
class AccessPagesTest {
  private static final Caller DESK = CasePageFixture.any().caller();

  private static AccessView.Representative representative(
      String person, String name, boolean contact) {
    return new AccessView.Representative(
        person, name, "Officer", contact, false, Optional.empty(), Optional.empty());
  }

  private static final AccessView.AgencyRepresentatives POLICE =
      new AccessView.AgencyRepresentatives(
          "police",
          "The <police>",
          List.of(),
          List.of(representative("p-2", "Bob", false)),
          List.of(representative("p-2", "Bob", false), representative("p-4", "Di", false)),
          Optional.of("p-4"),
          true);

  private static AccessView view(boolean answers, boolean declares) {
    return view(answers, declares, Optional.empty());
  }

  private static AccessView view(
      boolean answers, boolean declares, Optional<AccessView.Panel> panel) {
    AtInstant when = new AtInstant(CasePageFixture.NOW);
    return new AccessView(
        "T-1",
        "Child <F>",
        List.of(POLICE),
        List.of(
            new AccessView.Reader(
                "p-1",
                "Ann",
                "Manager",
                List.of(new AccessDecision.AccessReason("Manager", true, Optional.empty())),
                Optional.empty())),
        List.of(
            new AccessView.Waiting(
                "p-2", "Bob", "Officer", Optional.of("<b>why</b>"), when, Optional.empty())),
        List.of(new AccessView.Excluded("p-3", "Cy", when, Optional.of("Carried over."))),
        Map.of("p-1", "Ann", "p-2", "Bob", "p-3", "Cy"),
        answers,
        Optional.empty(),
        declares,
        panel,
        "tag");
  }

  private static FormFlow flow(AccessView view) {
    BusinessUnitContact contact =
        new BusinessUnitContact("Grace Field", "business manager", Optional.of("01632 960118"));
    return flowOf(
        "access/access.vm",
        AccessPage.of(view, "/p/x/cases/T-1", Optional.of(contact), Optional.empty()));
  }

  private static String render(AccessView view) {
    return TestPageRenderer.html(flow(view).show());
  }

  private static String submitted(String action, FormData data) {
    return TestPageRenderer.submitted(
        new AccessForm(action, data).addChecks(flow(view(true, true))), data);
  }

  @Test
  void show_requests_readers_and_conflicts_to_a_user_who_manages_access() {
    String html = render(view(true, true));
    assertTrue(html.contains("&lt;b&gt;why&lt;/b&gt;"), html);
    assertTrue(html.contains("action=\"/p/x/cases/T-1/access/give\""), html);
    assertTrue(html.contains("name=\"until-p-2-day\""), html);
    assertTrue(html.contains("action=\"/p/x/cases/T-1/access/conflict-ended\""), html);
    assertFalse(html.contains("<option value=\"p-3\""), "has a conflict already");
  }

  @Test
  void offer_no_answer_to_a_user_who_may_not_give_one() {
    String html = render(view(false, true));
    assertFalse(html.contains("/access/give"), html);
    assertTrue(html.contains("/access/conflict\""), html);
    assertFalse(render(view(true, false)).contains("/access/conflict\""));
  }

  @Test
  void show_an_error_next_to_the_request_it_concerns() {
    FormData bob = formData("person", "p-2");
    assertThat(submitted("give", bob))
        .containsOnlyOnce("govuk-error-message")
        .contains("href=\"#until-p-2\">Enter the date on which their access should end");
    FormData dated = bob.with("until-p-2", LocalDate.of(2026, 4, 9));
    FormFlow flow = new AccessForm("give", dated).addChecks(flow(view(true, true)));
    assertThat(TestPageRenderer.refused(flow, dated, Reason.input("until", "Too late.")))
        .contains("href=\"#until-p-2\">Too late.");
    assertThat(submitted("conflict", formData()))
        .containsOnlyOnce("govuk-error-message")
        .contains("id=\"person-error\"");
  }

  @Test
  void offer_to_request_access_for_a_specialist_only_in_a_case_with_a_panel() {
    AccessView view =
        view(true, true, Optional.of(new AccessView.Panel("Review panel", Set.of("p-2"))));
    FormData data = formData("specialist", "p-2", "advocate", "yes", "need", "Her own words.");
    AccessForm form = new AccessForm("specialist", data);

    assertThat(render(view(true, true))).doesNotContain("/access/specialist");
    assertThat(render(view))
        .contains("not a member of the Review panel", "whole case, including any hidden addresses");
    assertThat(form.command())
        .isEqualTo(
            new AccessCommand.RequestPanelAccess(new PersonId("p-2"), "Her own words.", true));
    assertThat(
            TestPageRenderer.refused(
                form.addChecks(flow(view)), data, Reason.input("advocate", "Only a guest.")))
        .contains("href=\"#advocate\">Only a guest.", "Her own words.");
    assertThat(
            TestPageRenderer.submitted(
                new AccessForm("specialist", formData()).addChecks(flow(view)), formData()))
        .contains("href=\"#specialist\">Choose a person", "href=\"#advocate\"", "href=\"#need\"");
  }

  @Test
  void ask_a_member_of_a_body_for_their_own_part() {
    PersonId bob = new PersonId("p-2");
    AccessForm refuses = new AccessForm("refuse", formData("person", "p-2", "reason", "No need."));
    assertTrue(refuses.isAnswer());
    assertEquals(
        new AccessCommand.ApproveAccessDecision(
            bob, AccessDecisionApproved.Reply.REFUSE, Optional.empty(), "No need."),
        refuses.agreement());
    AccessForm conflict = new AccessForm("conflict", formData("person", "p-2"));
    assertFalse(conflict.isAnswer());
  }

  @Test
  void parse_one_command_at_a_time() {
    PersonId bob = new PersonId("p-2");
    assertEquals(
        new AccessCommand.RefuseAccess(bob, "No need."),
        new AccessForm("refuse", formData("person", "p-2", "reason", "No need.")).command());
    assertEquals(
        new AccessCommand.EndConflict(bob, ""),
        new AccessForm("conflict-ended", formData("person", "p-2")).command());
    FormData given = formData("person", "p-2").with("until-p-2", LocalDate.of(2026, 4, 9));
    assertEquals(
        new AccessCommand.GrantAccess(bob, LocalDate.of(2026, 4, 9)),
        new AccessForm("give", given).command());
  }

  @Test
  void show_who_answers_for_an_agency_and_propose_its_contact() {
    String html = render(view(true, true));
    assertTrue(html.contains("The case can be opened by Bob, until you set"), html);
    assertTrue(html.contains("ring Grace Field on"), html);
    assertTrue(html.contains("action=\"/p/x/cases/T-1/access/contact\""), html);
    assertTrue(html.contains("<option value=\"p-4\" selected>Di, Officer"), html);
    assertFalse(html.contains("/access/no-longer"), "nobody was named");
  }

  @Test
  void show_an_agency_contact_only_their_own_colleagues() {
    AccessView.AgencyRepresentatives agencyRepresentatives =
        new AccessView.AgencyRepresentatives(
            "police",
            "The police",
            List.of(representative("p-2", "Bob", true), representative("p-4", "Di", false)),
            List.of(),
            List.of(representative("p-5", "Ed", false)),
            Optional.empty(),
            false);
    AccessView all = view(false, false);
    String html =
        render(
            new AccessView(
                all.reference(),
                all.title(),
                List.of(agencyRepresentatives),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                false,
                Optional.empty(),
                false,
                Optional.empty(),
                "tag"));
    assertTrue(html.contains("<strong>Bob</strong>, contact"), html);
    assertTrue(html.contains("name=\"person\" value=\"p-4\""), html);
    assertFalse(html.contains("name=\"person\" value=\"p-2\""), "the business unit ends that");
    assertFalse(html.contains("/access/contact"), html);
    assertFalse(html.contains("Open to"), html);
    assertFalse(html.contains("conflict of interest"), html);
  }

  @Test
  void read_who_answers_for_an_agency() {
    PersonId di = new PersonId("p-4");
    assertEquals(
        new AccessCommand.AddRepresentative(di, "police", true),
        new AccessForm("contact", formData("person", "p-4", "agency", "police")).command());
    assertEquals(
        new AccessCommand.RemoveRepresentative(di, "police"),
        new AccessForm("no-longer", formData("person", "p-4", "agency", "police")).command());
    assertThat(submitted("answers", formData("agency", "police")))
        .containsOnlyOnce("govuk-error-message")
        .contains("id=\"answers-police-error\"");
  }

  @Test
  void ask_by_reference_and_reason() {
    String html =
        TestPageRenderer.submitted(
            AccessRequestController.flow(DESK), formData("reference", "T-<1>"));
    assertTrue(html.contains("T-&lt;1&gt;"), html);
    assertTrue(html.contains("href=\"#reason\""), html);
  }

  @Test
  void remove_access_from_a_user_who_declares_a_conflict() {
    String html =
        TestPageRenderer.html(ConflictController.flow(CasePageFixture.any().view()).show());
    assertTrue(html.contains("Declare the conflict and withdraw"), html);
  }
}
