package org.candour.web.cases.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.inOrder;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.access.AccessView;
import org.candour.application.cases.protections.ProtectionsView;
import org.candour.application.cases.protections.ProtectionsView.Appearance;
import org.candour.application.cases.protections.ProtectionsView.Copy;
import org.candour.application.cases.protections.ProtectionsView.Phrase;
import org.candour.application.cases.protections.ProtectionsView.Row;
import org.candour.application.cases.protections.ProtectionsView.Source;
import org.candour.application.cases.protections.ProtectionsView.SourceState;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The protections of a case")
class ProtectionsSectionTest {
  private static final Caller UNIT = CasePageFixture.any().caller();
  private static final ProtectionKey MOTHER = ProtectionKey.address("mother");
  private static final String LIFT = "protection-address_mother-lift";
  private static final List<Appearance> IN_ACTION = List.of(new Appearance(12, "Action agreed"));

  private static final Row ADDRESS =
      new Row(
          MOTHER,
          "Dana <Brennan>",
          "Her address is withheld.",
          "Agencies.",
          Optional.of("Grace Adeyemi"),
          CasePageFixture.NOW,
          List.of(),
          List.of(new Phrase("4 Mill Lane", IN_ACTION, false, false, false, true)),
          true,
          List.of(new Copy("T-2", Ground.SAME_PERSON), new Copy("T-3", Ground.SAME_HOUSE)),
          1,
          List.of(new ProtectionsView.Home("father", "Al <Brennan>", "40 Elm Road", "v7")));

  private static final Row WORDS =
      copy(
          ProtectionKey.quotation(9),
          List.of(
              new Phrase("Domestic abuse incident", IN_ACTION, true, false, false, false),
              new Phrase("Police attended again", IN_ACTION, false, true, true, true),
              new Phrase("Nobody was charged", List.of(), true, false, false, true)),
          new Source(Optional.of("T-2"), false, Ground.LINK, SourceState.LIFTED));

  private static Row copy(ProtectionKey key, List<Phrase> phrases, Source... sources) {
    return new Row(
        key,
        "Cy",
        "It is withheld.",
        "The panel.",
        Optional.empty(),
        CasePageFixture.NOW,
        List.of(sources),
        phrases,
        false,
        List.of(),
        0,
        List.of());
  }

  private static FormFlow flow(FormData sent, List<String> notes, Row... rows) {
    AtInstant since = new AtInstant(CasePageFixture.NOW);
    AccessView access =
        new AccessView(
            "T-1",
            "Child F",
            List.of(),
            List.of(),
            List.of(),
            List.of(new AccessView.Excluded("cy", "Cy", since, Optional.empty())),
            Map.of(),
            true,
            Optional.empty(),
            true,
            Optional.empty(),
            "tag");
    ProtectionsSection section =
        ProtectionsSection.of(new ProtectionsView("T-1", List.of(rows)), UNIT, sent, notes);
    return TestPageRenderer.flowOf(
        "access/access.vm", AccessPage.of(access, "/T-1", Optional.empty(), Optional.of(section)));
  }

  private static String page(Row... rows) {
    return TestPageRenderer.html(flow(formData(), List.of(), rows).show());
  }

  private static FormFlow sending(String action, FormData data, Row... rows) {
    return new ProtectionForm(action, data).addChecks(flow(data, List.of(), rows));
  }

  private static FormData lifting(String reason) {
    return formData(
        "protection",
        MOTHER.code(),
        "decision",
        LIFT,
        LIFT + "-reason",
        reason,
        LIFT + "-copies",
        "T-3");
  }

  @Test
  void put_those_to_check_first_and_offer_to_keep_only_them() {
    assertThat(page(ADDRESS, WORDS))
        .containsPattern(
            inOrder(
                "You have 1 to check",
                "It is withheld.",
                "/protections/keep",
                "Hidden address: Dana &lt;Brennan&gt;",
                "Her address is withheld.",
                "Agencies.",
                "Grace Adeyemi",
                "16 March 2026"))
        .containsOnlyOnce("/protections/keep");
    assertThat(page()).contains("This case has no hidden address").doesNotContain("to check");
  }

  @Test
  void say_where_a_copy_came_from_as_far_as_the_reader_may_know() {
    Source hidden = new Source(Optional.empty(), false, Ground.SAME_PERSON, SourceState.HIDDEN);

    assertThat(page(WORDS))
        .contains(
            CaseHeader.url(UNIT, "T-2") + "/access#protections",
            "because the two are linked. It has been lifted there")
        .doesNotContain("Source not recorded", "A record that you cannot open");
    assertThat(page(copy(MOTHER, List.of(), hidden)))
        .contains("A record that you cannot open, because both concern the same person or family.");
    assertThat(page(copy(MOTHER, List.of()))).contains("Source not recorded");
  }

  @Test
  void link_each_phrase_to_where_it_appears_and_never_offer_to_allow_a_house() {
    assertThat(page(ADDRESS))
        .contains("4 Mill Lane", CaseHeader.url(UNIT, "T-1") + "/history/12")
        .doesNotContain("Allow these words");
    assertThat(page(WORDS))
        .contains("value=\"Domestic abuse incident\"", "value=\"Nobody was charged\"")
        .contains("Another protection still withholds these words")
        .doesNotContain("value=\"Police attended again\"");
  }

  @Test
  void offer_to_show_a_home_with_one_button() {
    assertThat(page(ADDRESS))
        .contains("name=\"resident\" value=\"father\"", "name=\"seen\" value=\"v7\"")
        .contains("Show 40 Elm Road");
    assertThat(page(WORDS)).doesNotContain("resident");
    assertThat(ProtectionForm.showingHome(formData("resident", "father")))
        .contains(
            new FamilyCommand.ChangeFamilyMember(
                "father", Map.of("hide-address", new Value.YesNo(false))));
    assertThat(ProtectionForm.showingHome(lifting("Moved"))).isEmpty();
  }

  @Test
  void offer_the_copies_to_lift_and_select_none() {
    assertThat(page(ADDRESS))
        .contains("value=\"T-2\"", "value=\"T-3\"", "still apply in 1 case that you cannot open")
        .doesNotContain(" checked", " open>");
  }

  @Test
  void ask_for_a_reason_at_the_form_that_was_sent_and_keep_its_choices() {
    FormData data = lifting("");

    assertThat(TestPageRenderer.submitted(sending("lift", data, WORDS, ADDRESS), data))
        .contains("href=\"#" + LIFT + "-reason\">Enter why this protection is no longer needed")
        .containsOnlyOnce("govuk-error-message")
        .containsOnlyOnce(" open>")
        .contains("value=\"T-3\" checked");
  }

  @Test
  void ask_which_words_to_allow_and_keep_the_reason() {
    String id = "protection-quotation_9-allow";
    FormData data =
        formData("protection", "quotation:9", "decision", id, id + "-reason", "A stock phrase");

    assertThat(TestPageRenderer.submitted(sending("allow", data, WORDS), data))
        .contains("href=\"#" + id + "-phrase\">Select the words to allow")
        .containsOnlyOnce("A stock phrase")
        .doesNotContain("Your reason was not saved");
  }

  @Test
  void give_the_reason_back_if_a_colleague_lifted_it_first() {
    FormData data = lifting("She has <moved>");
    Reason lifted = Reason.input("protection", "Ann has already lifted it.");

    assertThat(TestPageRenderer.refused(sending("lift", data), data, lifted))
        .contains(
            "Ann has already lifted it.", "Your reason was not saved", "She has &lt;moved&gt;");
  }

  @Test
  void say_what_a_decision_left_in_force() {
    List<String> notes = List.of("It has been lifted.", "It still applies in T-2.");

    assertThat(TestPageRenderer.html(flow(formData(), notes).show())).contains(notes);
  }

  @Test
  void replace_the_list_of_conflicts_but_hide_no_exclusion() {
    assertThat(page(copy(ProtectionKey.conflict(new PersonId("cy")), List.of())))
        .contains("Conflict of interest: Cy", "Record a conflict of interest")
        .doesNotContain("/conflict-ended");
    assertThat(page(ADDRESS)).contains("/conflict-ended");
  }

  @Test
  void read_each_decision() {
    FormData allowing =
        formData(
            "protection", MOTHER.code(), "decision", "a", "a-phrase", "Mill", "a-reason", "Safe");

    assertThat(new ProtectionForm("lift", lifting("Moved")).command())
        .isEqualTo(new ProtectionCommand.LiftProtection(MOTHER, "Moved", List.of("T-3")));
    assertThat(new ProtectionForm("allow", allowing).command())
        .isEqualTo(new ProtectionCommand.AllowPhrase(MOTHER, "Mill", "Safe"));
    assertThat(new ProtectionForm("keep", formData("protection", MOTHER.code())).command())
        .isEqualTo(new ProtectionCommand.KeepProtection(MOTHER));
    FormData unknown = formData("protection", "nonsense");
    assertThat(TestPageRenderer.submitted(sending("keep", unknown), unknown))
        .contains("Choose a protection");
  }
}
