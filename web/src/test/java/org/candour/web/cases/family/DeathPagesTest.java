package org.candour.web.cases.family;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.relativeAdded;
import static org.candour.web.PageEvents.stepDone;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.work.home.CaseTaskList;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.DeathEntries;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.NoticeText;
import org.candour.web.cases.overview.LimitedCasePage;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class DeathPagesTest {
  private static final String TWIN = "relative-1";
  private static final String NOTICE = "national-notification";

  static Stream<CasePageFixture> cases() {
    return CasePageFixture.all();
  }

  private static DeathEntries entries(CasePageFixture fixture) {
    CaseView view = fixture.view();
    return new DeathEntries(view.framework(), view.assessment(), view.history());
  }

  private static void record(CasePageFixture fixture, String member) {
    FamilyCommand.RecordDeath death =
        DeathController.command(
            TestPageRenderer.formData("member", member).with("died-on", LocalDate.of(2026, 3, 12)));
    fixture.with(
        entries(fixture).record(member, death.diedOn(), death.kind()).toArray(JournalEvent[]::new));
  }

  private static CasePageFixture twins(String partnership, String step) {
    Map<String, Value> alive =
        Map.of(
            "died",
            new Value.YesNo(false),
            "seriously-harmed",
            new Value.YesNo(true),
            "looked-after",
            new Value.YesNo(true));
    return CasePageFixture.withStep(partnership, step)
        .referredWith(
            new Facts(alive).with(Map.of("child-name", new Value.Text("Mila Reed"))).values())
        .onReferral(
            relativeAdded(TWIN, "Jonah Reed"), new FamilyEvent.SubjectRecorded(TWIN, alive));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void a_death_can_be_withdrawn_and_recorded_in_every_review(CasePageFixture fixture) {
    fixture.with(entries(fixture).withdraw("subject").toArray(JournalEvent[]::new));
    assertThat(SubjectView.all(fixture.view()).get(0).member().hasDied()).isFalse();

    record(fixture, "subject");
    SubjectView subject = SubjectView.all(fixture.view()).get(0);
    assertThat(subject.member().diedOn().map(Value::displayText)).contains("12 March 2026");
    assertThat(subject.facts().isYes(Meaning.SUBJECT_DIED)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"subject,Mila Reed", "relative-1,Jonah Reed"})
  void the_history_the_notice_and_an_open_request_say_who_died(String member, String name) {
    CasePageFixture fixture = twins("kent", "agency-summaries");
    PersonId contact =
        fixture
            .advance()
            .with(new AgencyEvent.AgenciesNamed("review-1", Set.of("education")))
            .contactFor("education");
    fixture.declare(contact);
    int entry = fixture.view().history().size();
    record(fixture, member);
    CaseView view = fixture.view();

    assertThat(view.formatter().of(view.history().get(entry)).sentences())
        .containsExactly(name + " died.");
    assertThat(String.join(" ", NoticeText.briefing(notice(fixture), view)))
        .startsWith(
            "About the death of "
                + name
                + " on 12 March 2026, which became known on 16 March 2026. An earlier notice was given on ");
    assertThat(
            LimitedCasePage.of(
                    CaseTaskList.of(fixture.seenBy(contact)),
                    List.of(),
                    Optional.empty(),
                    Optional.empty())
                .about()
                .people())
        .filteredOn(person -> person.description().contains("Has died"))
        .extracting(PeopleConcerned.Person::name)
        .containsExactly(name);
    assertThat(TestPageRenderer.html(DeathController.withdrawalFlow(view).show()))
        .containsOnlyOnce("(died 12 March 2026)");
  }

  @Test
  void a_later_subject_is_owed_their_own_notice_and_shares_no_date() {
    CasePageFixture fixture =
        CasePageFixture.rapidReview()
            .referredWith(
                Map.of("died", new Value.YesNo(false), "child-name", new Value.Text("Mila Reed")))
            .with(relativeAdded(TWIN, "Jonah Reed"));
    StepStatus first = notice(fixture);
    SubjectForm form =
        new SubjectForm(
            fixture.view(), fixture.view().family().member(TWIN).orElseThrow(), FormData.empty());
    assertThat(TestPageRenderer.html(form.flow().show()))
        .doesNotContain("panel-notified-on", "value=\"27\"");

    fixture.with(
        new FamilyEvent.SubjectRecorded(
            TWIN, ((FamilyCommand.RecordSubject) form.command().orElseThrow()).facts()));
    assertThat(fixture.view().tasks())
        .filteredOn(shown -> shown.task().step().equals(NOTICE))
        .singleElement()
        .matches(shown -> !shown.task().isOverdue(CasePageFixture.NOW));
    fixture.reported(stepDone("review-1", NOTICE));
    assertThat(
            notice(fixture)
                .occurrences()
                .flatMap(given -> SubjectView.about(given, fixture.view()).stream()))
        .containsExactly("About Mila Reed.", "About Jonah Reed.");

    fixture.with(new FamilyEvent.SubjectWithdrawn(TWIN));
    assertThat(notice(fixture).firstOccurrence().met()).isEqualTo(first.met());
    assertThat(notice(fixture).firstDue()).isEqualTo(first.due());
  }

  @ParameterizedTest
  @CsvSource({"13,false", "11,true"})
  void a_notice_covers_only_what_was_known_by_its_date(int day, boolean siblingIsOwed) {
    CasePageFixture fixture =
        CasePageFixture.rapidReview()
            .referredWith(
                Map.of("died", new Value.YesNo(false), "child-name", new Value.Text("Mila Reed")))
            .with(
                relativeAdded(TWIN, "Jonah Reed"),
                new FamilyEvent.SubjectRecorded(
                    TWIN,
                    Map.of(
                        "incident-on",
                        new Value.Moment(march(12)),
                        "council-aware",
                        new Value.NotKnown(),
                        "panel-notified-on",
                        new Value.NotKnown())));
    record(fixture, "subject");
    assertThat(NoticeText.briefing(notice(fixture), fixture.view()))
        .anyMatch(note -> note.contains("covers only"));
    var given = stepDone("review-1", NOTICE);

    StepStatus owed = notice(fixture.reportedOn(march(day), given));
    assertThat(owed.isDone()).isFalse();
    assertThat(owed.schedule().deaths()).containsOnlyKeys("subject");
    assertThat(owed.subjects().contains(TWIN)).isEqualTo(siblingIsOwed);
    assertThat(
            owed.earlier().stream()
                .skip(1)
                .flatMap(each -> SubjectView.about(each, fixture.view()).stream()))
        .isEqualTo(siblingIsOwed ? List.of() : List.of("About Jonah Reed."));
    assertThat(notice(fixture.reported(given)).isDone()).isTrue();
  }

  private static OnDate march(int day) {
    return new OnDate(LocalDate.of(2026, 3, day));
  }

  private static StepStatus notice(CasePageFixture fixture) {
    return fixture.view().assessment().reviews().get(0).step(NOTICE).orElseThrow();
  }

  @Test
  void a_childs_death_is_not_also_an_adults() {
    CasePageFixture fixture = twins("dudley", "national-notification").notKnowing("adult-died");
    record(fixture, TWIN);

    Facts twin = SubjectView.all(fixture.view()).get(1).facts();
    assertThat(twin.of("died")).isEqualTo(new Value.YesNo(true));
    assertThat(twin.of("adult-died")).isEqualTo(new Value.NotKnown());
  }

  @Test
  void the_form_asks_who_and_keeps_what_was_typed() {
    assertThat(
            TestPageRenderer.submitted(
                DeathController.flow(twins("kent", "agency-summaries").view()),
                FormData.empty().with("died-on", LocalDate.of(2026, 3, 12))))
        .contains("Select a person", "Jonah Reed", "value=\"12\"");
  }
}
