package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.candour.web.PageEvents.day;
import static org.candour.web.TestPageRenderer.formData;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.policytext.PolicyTemplate;
import org.candour.config.BundledFrameworks;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.cases.PublicReferralRules;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReferralSectionsTest {
  private static final int PAGE_BUDGET = 40_000;
  private static final ReferralFrame FRAME =
      new ReferralFrame(
          true,
          false,
          "/p/partnership/refer/type-of-review/" + "0".repeat(26),
          "Review",
          "6",
          "30 days",
          List.of(),
          1,
          true,
          Optional.empty());

  private static CasePageFixture fixture(String type) {
    return CasePageFixture.first(each -> each.type.id().equals(type));
  }

  private static Stream<CasePageFixture> templateAndExample() {
    return Stream.concat(
            new YamlPolicyTexts()
                .templates().stream()
                    .filter(template -> template.id().equals("children-and-adults"))
                    .map(PolicyTemplate::framework),
            Stream.of(BundledFrameworks.framework(BundledFrameworks.example())))
        .flatMap(
            policy ->
                policy.caseTypes().stream()
                    .flatMap(type -> CasePageFixture.of(policy, type).stream()));
  }

  private static ReferralOutline blank(CasePageFixture fixture) {
    return new ReferralOutline(
        new ReferralForm(fixture.type, fixture.caller(), FormData.empty(), Optional.empty()));
  }

  private static ReferralStep step(String slug) {
    return ReferralStep.parse(slug).orElseThrow();
  }

  private static ReferralOutline save(ReferralOutline outline, String slug, String... fields) {
    return outline.with(new ReferralEdits(outline).save(step(slug), formData(fields)));
  }

  /** Renders a page with its errors, in the signed-in layout, which is the larger. */
  static String html(ReferralOutline outline, String slug) {
    Page layout = Page.of(outline.form().caller(), MenuSection.REFER, "Refer");
    boolean check = slug.equals("check");
    List<FieldError> errors =
        check
            ? outline.errors(CasePageFixture.NOW)
            : outline.errors(step(slug), CasePageFixture.NOW);
    FormPage page =
        check
            ? new FormPage(
                "cases/referral/answers.vm",
                layout,
                ReferralAnswersPage.of(FRAME, outline, errors, ReferralWarnings.NONE))
            : new FormPage(
                "cases/referral/section.vm",
                layout,
                ReferralSectionPage.of(FRAME, outline, step(slug), false, errors));
    return TestPageRenderer.html(FormFlow.of(form -> page).reject(outline.data(), errors));
  }

  @Test
  void asks_a_question_that_depends_on_an_answer_below_that_answer() {
    ReferralOutline outline = blank(fixture("domestic-homicide-rapid-review"));
    Document page = Jsoup.parse(html(outline, "happened"));

    assertThat(
            page.select(".cd-reveals:has([value=police-notice]) .cd-reveals__what [name]")
                .eachAttr("name"))
        .containsOnly("answer-written-notice");
    assertThat(
            page.select(".cd-reveals:has([value=referral]) .cd-reveals__what [name]")
                .eachAttr("name"))
        .containsOnly("answer-already-notified", "answer-lessons", "answer-lessons-unknown");
    assertThat(page.expectFirst("[name=answer-present-safety]").closest(".cd-reveals")).isNull();
    assertThat(page.select("[id]").eachAttr("id")).doesNotHaveDuplicates();
    ReferralOutline answered = save(outline, "happened", "fact-dhr-route", "referral");
    assertThat(
            Jsoup.parse(html(answered, "happened"))
                .select("[name=fact-dhr-route][checked]")
                .eachAttr("value"))
        .containsExactly("referral");
  }

  @Test
  void takes_a_due_date_for_a_first_subject_who_is_unborn() {
    String[] due = {"fact-born-day", "20", "fact-born-month", "3", "fact-born-year", "2099"};
    ReferralOutline future = save(blank(fixture("rapid-review")), "people-0", due);
    ReferralOutline unborn =
        save(
            future,
            "people-0",
            Stream.concat(Stream.of(due), Stream.of("subject-status", "unborn"))
                .toArray(String[]::new));

    assertThat(html(future, "people-0"))
        .contains("name=\"subject-status\"", "If it is a due date, select “Unborn”");
    assertThat(unborn.errors(CasePageFixture.NOW))
        .extracting(FieldError::control)
        .doesNotContain("fact-born");
    assertThat(html(unborn, "check")).contains("due 20 March 2099").doesNotContain("born 20 March");
    assertThat(unborn.form().command().facts()).containsEntry("born", new Value.NotKnown());
    assertThat(unborn.form().command().family().orElseThrow().subject())
        .containsOnlyKeys("status", "born");
    assertThat(html(blank(fixture("adult-rapid-review")), "people-0"))
        .doesNotContain("subject-status");
  }

  @Test
  void asks_for_each_subjects_address_and_their_relationship_on_their_own_page() {
    ReferralOutline outline =
        save(blank(fixture("rapid-review")), "people-0", "fact-child-name", "Zofia Varga");
    assertThat(outline.controls(step("people-0")))
        .map(ReferralControl::role)
        .contains("address", "do-not-contact");
    assertThat(html(outline, "people-1"))
        .contains("name=\"relative-1-relationship\"", "name=\"relative-1-address\"");
    assertThat(save(outline, "people-1", "relative-1-related-to", "0").subjects()).hasSize(1);

    String[] baby = {"relative-1-name", "Baby Varga", "relative-1-related-to", "0"};
    ReferralOutline blank = save(outline, "people-1", baby);
    assertThat(html(blank, "check")).doesNotContain("Whose relative", "Zofia Varga’s");
    assertThat(html(blank.with(blank.data().with("relative-1-relationship", "sibling")), "check"))
        .containsOnlyOnce("Zofia Varga’s sibling");
  }

  private static ReferralOutline twoResidents() {
    ReferralOutline outline =
        save(
            blank(fixture("adult-rapid-review")),
            "people-0",
            "fact-subject-name",
            "Elsie Barrow",
            "subject-harm",
            "died",
            "fact-died-on-year",
            "2026");
    outline =
        save(
            outline,
            "people-1",
            "relative-1-name",
            "Walter Finch",
            "relative-1-born-year",
            "1941",
            "relative-1-harm",
            "harmed",
            "relative-1-fact-incident-on-unknown",
            "yes");
    outline =
        save(
            outline,
            "relative-2",
            "relative-2-name",
            "Susan",
            "relative-2-relationship",
            "daughter",
            "relative-2-related-to",
            "0");
    outline =
        save(
            outline,
            "relative-3",
            "relative-3-name",
            "Jean",
            "relative-3-relationship",
            "sister",
            "relative-3-related-to",
            "1");
    return save(outline, "happened", "fact-abuse", "suspected", "fact-care-needs", "yes");
  }

  @Test
  @Tag("long")
  void every_bundled_policy_has_small_pages_that_ask_for_every_fact() {
    Map<String, Integer> sizes = new TreeMap<>();
    for (CasePageFixture fixture :
        Stream.concat(CasePageFixture.all(), templateAndExample()).toList()) {
      ReferralOutline outline =
          blank(fixture)
              .with(
                  formData(
                      "relative-1-subject",
                      "yes",
                      "relative-1-name",
                      "Ann",
                      "relative-2-name",
                      "Bo"));
      Stream<ReferralStep> entries =
          outline.steps().stream()
              .flatMap(step -> outline.controls(step).stream())
              .filter(ReferralControl::isList)
              .flatMap(list -> list.newEntry(outline.data()).stream());
      Stream.concat(
              Stream.concat(outline.steps().stream(), entries).map(ReferralStep::slug),
              Stream.of("check"))
          .forEach(
              slug ->
                  sizes.put(
                      String.join(" ", fixture.framework.name(), fixture.type.id(), slug),
                      html(outline, slug).getBytes(StandardCharsets.UTF_8).length));
      assertThat(fixture.type.referral().facts())
          .map(FormAnswers.FACT::concat)
          .allMatch(
              name ->
                  outline.stepOf(name).isPresent()
                      || outline.person(0).derived().containsKey(name));
    }
    assertThat(sizes.entrySet())
        .isNotEmpty()
        .filteredOn(page -> page.getValue() >= PAGE_BUDGET)
        .isEmpty();
  }

  @Test
  void one_answer_says_what_happened_and_child_or_adult_is_not_asked_again() {
    ReferralOutline outline = twoResidents();
    var referral = outline.form().command();

    assertThat(outline.stepOf("fact-subject")).isEmpty();
    assertThat(referral.facts())
        .containsEntry("subject", new Value.Choice("adult"))
        .containsEntry("died", new Value.YesNo(true));
    assertThat(referral.family().orElseThrow().subjects().get(0))
        .containsEntry("subject", new Value.Choice("adult"))
        .containsEntry("died", new Value.YesNo(false))
        .containsEntry("seriously-harmed", new Value.YesNo(true));
    assertThat(html(outline, "check"))
        .contains("Walter Finch, born 1941", "Seriously harmed", "Susan, Elsie Barrow’s daughter")
        .doesNotContain("no longer ask");
    assertThat(html(outline.with(outline.data().with("subject-harm", "neither")), "people-0"))
        .contains("remove the date of death")
        .doesNotContain("relative-1-name");
  }

  @Test
  void the_check_page_does_not_give_the_date_of_the_incident_as_that_of_the_death() {
    ReferralOutline outline = twoResidents();
    String incident =
        outline.controls(outline.stepOf("subject-harm").orElseThrow()).stream()
            .filter(control -> control.role().equals(ReferralPersonForm.INCIDENT))
            .findFirst()
            .orElseThrow()
            .name();

    assertThat(
            html(outline.with(outline.data().with(incident, LocalDate.of(2025, 10, 1))), "check"))
        .contains("Died", ": 1 October 2025")
        .doesNotContain("Died, 1 October");
  }

  @Test
  void removing_the_first_person_gives_nobody_else_their_answers_or_relatives() {
    ReferralOutline before = twoResidents();
    ReferralOutline after = before.with(new ReferralEdits(before).remove(step("people-0")));

    assertThat(after.form().command().facts())
        .containsEntry("subject-name", new Value.Text("Walter Finch"))
        .containsEntry("died", new Value.YesNo(false))
        .containsKeys("abuse", "born")
        .doesNotContainKeys("died-on", "care-needs");
    assertThat(html(after, "check"))
        .contains("Jean, Walter Finch’s sister", "Susan: Select whose relative")
        .doesNotContain("Elsie", "no longer ask");
    assertThat(html(after, "relative-2")).contains("Whose relative");
  }

  @Test
  void whose_relative_is_asked_only_where_there_is_a_choice() {
    assertThat(html(blank(fixture("case-referral")), "relative-1"))
        .contains("type=\"hidden\" name=\"relative-1-related-to\" value=\"0\"")
        .doesNotContain("Whose relative");
    assertThat(html(twoResidents(), "relative-4")).contains("Whose relative");
  }

  @Test
  void the_account_comes_first_and_a_date_of_death_follows_the_answer_that_they_died() {
    ReferralOutline outline = blank(fixture("case-referral"));

    assertThat(outline.controls(step("happened")).get(0).name()).isEqualTo("answer-summary");
    assertThat(
            Jsoup.parse(html(outline, "people-0"))
                .select(".cd-referral__harm:has(+ .cd-referral__if-died) .cd-reveals__by")
                .eachAttr("value"))
        .containsExactly("death");
    assertThat(html(outline, "happened")).doesNotContain("Type of incident");
  }

  @Test
  void an_empty_page_adds_nobody() {
    ReferralOutline outline = twoResidents();

    assertThat(save(outline, "people-4", "relative-4-name", " ").steps())
        .isEqualTo(outline.steps());
    assertThat(save(outline, "relative-4", "relative-4-related-to", "0").steps())
        .isEqualTo(outline.steps());
  }

  @Test
  void the_choices_follow_the_statutory_review_that_each_type_leads_to() {
    List<ReviewType> types =
        new PublicReferralRules(fixture("adult-rapid-review").framework)
            .types(LondonTime.dayOf(CasePageFixture.NOW));

    assertThat(ReferralTopic.offered(types)).containsExactly(ReferralTopic.values());
    assertThat(ReferralTopic.OTHER.option(types).label())
        .contains(ReferralTopic.OTHER.among(types).get(0).name());
    assertThat(ReferralTopic.ADULT.among(types))
        .extracting(ReviewType::id)
        .containsExactly("adult-rapid-review");
    assertThat(ReferralTopic.offered(List.of(fixture("case-referral").type)))
        .containsExactly(ReferralTopic.CHILD);
    BundledFrameworks.all()
        .values()
        .forEach(
            policy ->
                assertThat(
                        ReferralTopic.offered(
                            new PublicReferralRules(policy)
                                .types(LondonTime.dayOf(CasePageFixture.NOW))))
                    .as(policy.name())
                    .isNotEmpty());
  }

  @Test
  void a_visitor_is_given_the_policys_warning() {
    CasePageFixture fixture = fixture("practice-review");
    ReviewType type = fixture.framework.pathway("rapid-review").orElseThrow();
    var form =
        ReferralForm.forPublic(
            type, fixture.framework, formData("fact-place", "elsewhere-in-england"));

    assertThat(
            TestPageRenderer.page(
                "cases/referral/answers.vm",
                Page.plain("Check"),
                ReferralAnswersPage.of(
                    FRAME, new ReferralOutline(form), List.of(), ReferralWarnings.NONE)))
        .contains("govuk-warning-text", "Send the referral");
  }

  @Test
  void a_question_about_one_person_names_the_first_subject() {
    Framework policy = BundledFrameworks.framework(new PartnershipId("dudley"));
    ReviewType type =
        policy.caseTypes().stream()
            .filter(
                each ->
                    each.referral().questions().stream()
                        .anyMatch(asked -> asked.field().id().equals("care-needs")))
            .findFirst()
            .orElseThrow();
    String name =
        type.referral().facts().stream()
            .filter(id -> policy.meanings().of(id) == Meaning.SUBJECT_NAME)
            .findFirst()
            .orElseThrow();
    ReferralOutline outline =
        new ReferralOutline(
                new ReferralForm(
                    type,
                    CasePageFixture.of(policy, policy.caseTypes().get(0)).orElseThrow().caller(),
                    FormData.empty(),
                    Optional.empty()))
            .with(
                formData(
                    "agency",
                    policy.agencies().keySet().iterator().next(),
                    "fact-" + name,
                    "Elsie",
                    "answer-care-needs",
                    "yes",
                    "relative-1-subject",
                    "yes",
                    "relative-1-name",
                    "Walter"));

    assertThat(List.of(html(outline, "happened"), html(outline, "check")))
        .allMatch(page -> page.contains("Elsie: The adult has care and support needs"));
    assertThat(new SentReferral(outline.form().command(), policy, List.of()).namedParts())
        .filteredOn(
            part -> part.answers().toString().contains("The adult has care and support needs"))
        .map(SentReferral.Part::title)
        .containsExactly("Elsie, a subject of the referral");

    ReferralStep first = ReferralStep.parse("people-0").orElseThrow();
    assertThat(new ReferralEdits(outline).remove(first).text("answer-care-needs")).isEmpty();
    FormData both = outline.data().with(ReferralSubjectsForm.prefix(1) + "care-needs", "no");
    assertThat(new ReferralEdits(outline.with(both)).remove(first).text("answer-care-needs"))
        .isEqualTo("no");
  }

  @Test
  void a_date_of_death_is_refused_with_the_question_that_contradicts_it() {
    Framework policy = BundledFrameworks.framework(new PartnershipId("stockport"));
    CasePageFixture fixture = CasePageFixture.of(policy, policy.caseTypes().get(0)).orElseThrow();
    var death =
        new FamilyEvent.FamilyMemberChanged(
            Family.SUBJECT, Map.of(FamilyFields.DIED_ON, day("2026-03-01")));

    assertThatThrownBy(() -> fixture.reported(death))
        .hasMessageContaining("The answer to “Type of incident” says");
  }
}
